# The history of each job, the models that the coordinator offers, those that boards use, and their alarms.
add_library(signet_deployment STATIC alarm_book.cpp alarm_desk.cpp deployments.cpp history.cpp job_marks.cpp
  mark_book.cpp plan.cpp withholding.cpp)
add_library(signet::deployment ALIAS signet_deployment)
target_link_libraries(signet_deployment PUBLIC signet::round signet::wire PRIVATE signet::warnings)
