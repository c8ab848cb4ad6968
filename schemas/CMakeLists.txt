# Generated at build time: code of one flatc does not compile against another's headers.
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
set(headers "")
foreach(family join round catch_up presence enrolment tensors models upkeep)
  add_custom_command(
    OUTPUT ${generated}/schemas/${family}_generated.h
    COMMAND ${FLATC} --cpp --cpp-std c++17 --scoped-enums -o ${generated}/schemas
            ${CMAKE_CURRENT_SOURCE_DIR}/${family}.fbs
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${family}.fbs VERBATIM)
  list(APPEND headers ${generated}/schemas/${family}_generated.h)
endforeach()
add_custom_target(signet_schemas_generate DEPENDS ${headers})

add_library(signet_schemas INTERFACE)
add_library(signet::schemas ALIAS signet_schemas)
target_include_directories(signet_schemas SYSTEM INTERFACE ${generated} ${FLATBUFFERS_INCLUDE})
add_dependencies(signet_schemas signet_schemas_generate)
