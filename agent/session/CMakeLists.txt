add_library(signet_agent_session STATIC agent_session.cpp agent_session_holdout.cpp agent_session_joining.cpp
  agent_session_pace.cpp catch_up.cpp disclosure.cpp file_download.cpp holdout_evaluation.cpp idle_pace.cpp
  joining.cpp link_pace.cpp replica_sync.cpp session_end.cpp session_outbox.cpp tensor_exchange.cpp)
add_library(signet::agent_session ALIAS signet_agent_session)
target_link_libraries(signet_agent_session
  PUBLIC signet::agent_trainer signet::wire PRIVATE signet::warnings)
