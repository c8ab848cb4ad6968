# Join tokens and the hashes of their secrets.
add_library(signet_identity STATIC join_key.cpp secret.cpp token.cpp)
add_library(signet::identity ALIAS signet_identity)
target_link_libraries(signet_identity PUBLIC signet::base PRIVATE signet::warnings PkgConfig::SODIUM)
