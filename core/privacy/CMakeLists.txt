add_library(signet_privacy STATIC accountant.cpp ledger.cpp secret_random.cpp)
add_library(signet::privacy ALIAS signet_privacy)
target_link_libraries(signet_privacy PUBLIC signet::base PRIVATE signet::eigen signet::warnings PkgConfig::SODIUM)
signet_hot(signet_privacy)
