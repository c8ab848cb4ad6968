signet_add_tests(vote SOURCES data_likeness_test.cpp first_votes_test.cpp majority_tally_test.cpp last_vote_test.cpp
  orthogonal_test.cpp voter_trust_test.cpp LINK signet::core_vote)
