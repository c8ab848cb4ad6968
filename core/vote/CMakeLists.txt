add_library(signet_vote STATIC data_likeness.cpp disagreement.cpp dissent.cpp first_votes.cpp
  majority_tally.cpp orthogonal.cpp pull_watch.cpp rotated_tally.cpp vote_means.cpp voter_trust.cpp)
add_library(signet::core_vote ALIAS signet_vote)
target_link_libraries(signet_vote PUBLIC signet::signs PRIVATE signet::warnings)
signet_hot(signet_vote)
