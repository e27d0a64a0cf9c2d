export const text = {
  // Story: name, tries and endings.
  name: 'What if the network were faster?',
  about: '6G, satellites and no delay at all: what a faster network changes, and what not.',

  // Claims.
  'claim.today-cp-p50': '4G, CP, no partition: p50 latency of payments',
  'claim.today-ap-p50': '4G, AP, no partition: p50 latency of payments',
  'claim.radio-cp-p50': '6G, CP, no partition: p50 latency of payments',
  'claim.radio-ap-p50': '6G, AP, no partition: p50 latency of payments',
  'claim.straight-cp-p50': '6G and straight fibre, CP, no partition: p50 latency of payments',
  'claim.straight-ap-p50': '6G and straight fibre, AP, no partition: p50 latency of payments',
  'claim.nothing-cp-p50': 'No delay, CP, no partition: p50 latency of payments',
  'claim.nothing-ap-p50': 'No delay, AP, no partition: p50 latency of payments',
  'claim.today-consensus': '4G, leader in Mumbai: what CP adds to the p50 of AP',
  'claim.radio-consensus': '6G, leader in Mumbai: what CP adds to the p50 of AP',
  'claim.straight-consensus':
    '6G and straight fibre, leader in Mumbai: what CP adds to the p50 of AP',
  'claim.radio-far-leader': '6G, leader in Bengaluru: what CP adds to the p50 of AP',
  'claim.straight-far-leader':
    '6G and straight fibre, leader in Delhi: what CP adds to the p50 of AP',
  'claim.today-stale': '4G, AP, no partition: stale reads',
  'claim.radio-stale': '6G, AP, no partition: stale reads',
  'claim.nothing-stale': 'No delay, AP, no partition: stale reads',
  'claim.today-cp-delhi': '4G, CP, Delhi cut off for 20 s: availability in Delhi',
  'claim.today-cp-unanswered':
    '4G, CP, Delhi cut off for 20 s: requests in Delhi refused or timed out',
  'claim.today-cp-violations': '4G, CP, Delhi cut off for 20 s: violations',
  'claim.today-ap-answered': '4G, AP, Delhi cut off for 20 s: availability',
  'claim.today-ap-violations': '4G, AP, Delhi cut off for 20 s: violations',
  'claim.today-ap-converged': '4G, AP, after the partition: replicas fail to converge',
  'claim.nothing-cp-delhi': 'No delay, CP, Delhi cut off for 20 s: availability in Delhi',
  'claim.nothing-cp-unanswered':
    'No delay, CP, Delhi cut off for 20 s: requests in Delhi refused or timed out',
  'claim.nothing-cp-violations': 'No delay, CP, Delhi cut off for 20 s: violations',
  'claim.nothing-ap-answered': 'No delay, AP, Delhi cut off for 20 s: availability',
  'claim.nothing-ap-violations': 'No delay, AP, Delhi cut off for 20 s: violations',
  'claim.nothing-ap-converged': 'No delay, AP, after the partition: replicas fail to converge',
  'claim.nothing-cp-gain': 'No delay, CP: availability that Delhi gains over 4G',
  'claim.low-delhi': 'Low satellites, CP, only the cables cut: availability in Delhi',
  'claim.high-delhi': 'High satellite, CP: availability in Delhi while the cables are cut',
  'claim.high-south': 'High satellite, CP: availability in Mumbai and Bengaluru meanwhile',
  'claim.heads-delhi': 'Heads, Delhi alone decides: availability in Delhi',
  'claim.heads-south': 'Heads: availability in Mumbai and Bengaluru',
  'claim.heads-double-spends': 'Heads: double spends',
  'claim.tails-delhi': 'Tails, Mumbai alone decides: availability in Delhi',
  'claim.tails-south': 'Tails: availability in Mumbai and Bengaluru',
  'claim.tails-double-spends': 'Tails: double spends',
};
