# The way of an alarm from a board's watcher to the owner, and of a mark back to the board.
signet_add_tests(alarms
  SOURCES delivery_test.cpp desk_test.cpp journal_test.cpp mark_book_test.cpp mark_simulation_test.cpp marks_test.cpp
          notices_test.cpp rules_test.cpp watcher_test.cpp
  LINK signet::agent_follow signet::agent_label signet::agent_offers signet::control signet::live_error signet::page
       signet::runs signet::json)
