add_library(signet_config STATIC
  board_settings.cpp checks.cpp command_line.cpp document.cpp document_text.cpp exit_code.cpp key_info.cpp nearest.cpp problems.cpp rules.cpp text.cpp)
add_library(signet::config ALIAS signet_config)
target_link_libraries(signet_config
  PUBLIC signet::base
  PRIVATE signet::core_input signet::warnings signet::toml)

add_library(signet_command_parser STATIC command_parser.cpp completion.cpp man_page.cpp markdown_page.cpp)
add_library(signet::command_parser ALIAS signet_command_parser)
target_link_libraries(signet_command_parser PUBLIC signet::config PRIVATE signet::warnings CLI11::CLI11)
