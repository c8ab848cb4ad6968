# The way of an alarm from a prediction service to the laptop, and of a mark back to the board.
signet_add_tests(alarms SOURCES delivery_test.cpp desk_test.cpp journal_test.cpp marks_test.cpp
  LINK signet::agent_follow signet::agent_label signet::agent_offers signet::control signet::live_error signet::page
       signet::runs signet::json)
