signet_add_tests(model
  SOURCES dropout_test.cpp frozen_part_test.cpp gradient_test.cpp layers_test.cpp losses_test.cpp network_test.cpp
          layer_table_test.cpp pipeline_test.cpp products_test.cpp
  LINK signet::model_file)
signet_add_tests(model_file SOURCES model_card_test.cpp safetensors_test.cpp starting_point_test.cpp LINK signet::model_file)
signet_add_tests(external_file PROGRAM model_file SOURCES external_file_test.cpp LINK signet::model_file)

if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64" AND NOT SIGNET_CPU STREQUAL "host" AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
  add_test(NAME "model: code for some processors only is not used on others"
    COMMAND ${CMAKE_COMMAND} -DNM=${CMAKE_NM} -DLIBRARY=$<TARGET_FILE:signet_model>
            -P ${CMAKE_CURRENT_SOURCE_DIR}/own_code_test.cmake)
endif()
