# The models that the coordinator offers, and those that boards use.
add_library(signet_deployment STATIC deployments.cpp deployments_review.cpp withholding.cpp)
add_library(signet::deployment ALIAS signet_deployment)
target_link_libraries(signet_deployment PUBLIC signet::round signet::wire PRIVATE signet::warnings)
