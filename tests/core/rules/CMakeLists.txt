signet_add_tests(rules SOURCES carry_formulas_test.cpp carry_test.cpp methods_test.cpp rotated_formulas_test.cpp rotated_test.cpp
  rules_test.cpp weight_decay_test.cpp
  LINK signet::rule_check signet::rules)
