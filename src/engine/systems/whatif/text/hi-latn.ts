export const text = {
  // Story: name, tries and endings.
  name: 'Agar network aur tez hota?',
  about: '6G, satellites aur zero delay: tez network se kya badalta hai, aur kya nahi.',

  // Claims.
  'claim.today-cp-p50': '4G, CP, bina partition: payments ki p50 latency',
  'claim.today-ap-p50': '4G, AP, bina partition: payments ki p50 latency',
  'claim.radio-cp-p50': '6G, CP, bina partition: payments ki p50 latency',
  'claim.radio-ap-p50': '6G, AP, bina partition: payments ki p50 latency',
  'claim.straight-cp-p50': '6G aur seedha fibre, CP, bina partition: payments ki p50 latency',
  'claim.straight-ap-p50': '6G aur seedha fibre, AP, bina partition: payments ki p50 latency',
  'claim.nothing-cp-p50': 'Bina deri ka network, CP, bina partition: payments ki p50 latency',
  'claim.nothing-ap-p50': 'Bina deri ka network, AP, bina partition: payments ki p50 latency',
  'claim.today-consensus': '4G, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.radio-consensus': '6G, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.straight-consensus':
    '6G aur seedha fibre, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.radio-far-leader': '6G, leader Bengaluru mein: CP ka p50 AP se kitna zyada hai',
  'claim.straight-far-leader':
    '6G aur seedha fibre, leader Delhi mein: CP ka p50 AP se kitna zyada hai',
  'claim.today-stale': '4G, AP, bina partition: stale reads',
  'claim.radio-stale': '6G, AP, bina partition: stale reads',
  'claim.nothing-stale': 'Bina deri ka network, AP, bina partition: stale reads',
  'claim.today-cp-delhi': '4G, CP, Delhi 20 s alag: Delhi mein availability',
  'claim.today-cp-unanswered':
    '4G, CP, Delhi 20 s alag: Delhi ki requests jo mana hui ya time out hui',
  'claim.today-cp-violations': '4G, CP, Delhi 20 s alag: violations',
  'claim.today-ap-answered': '4G, AP, Delhi 20 s alag: availability',
  'claim.today-ap-violations': '4G, AP, Delhi 20 s alag: violations',
  'claim.today-ap-converged': '4G, AP, partition ke baad: replicas converge nahi hue',
  'claim.nothing-cp-delhi': 'Bina deri ka network, CP, Delhi 20 s alag: Delhi mein availability',
  'claim.nothing-cp-unanswered':
    'Bina deri ka network, CP, Delhi 20 s alag: Delhi ki requests jo mana hui ya time out hui',
  'claim.nothing-cp-violations': 'Bina deri ka network, CP, Delhi 20 s alag: violations',
  'claim.nothing-ap-answered': 'Bina deri ka network, AP, Delhi 20 s alag: availability',
  'claim.nothing-ap-violations': 'Bina deri ka network, AP, Delhi 20 s alag: violations',
  'claim.nothing-ap-converged':
    'Bina deri ka network, AP, partition ke baad: replicas converge nahi hue',
  'claim.nothing-cp-gain': 'Bina deri ka network, CP: Delhi ki availability 4G se kitni badhi',
  'claim.low-delhi': 'Neeche ke satellites, CP, sirf cables kati: Delhi mein availability',
  'claim.high-delhi': 'Ooncha satellite, CP: cables kati rehne tak Delhi mein availability',
  'claim.high-south': 'Ooncha satellite, CP: usi dauran Mumbai aur Bengaluru mein availability',
  'claim.heads-delhi': 'Heads, faisla sirf Delhi ka: Delhi mein availability',
  'claim.heads-south': 'Heads: Mumbai aur Bengaluru mein availability',
  'claim.heads-double-spends': 'Heads: ek hi paisa do baar kharch hua',
  'claim.tails-delhi': 'Tails, faisla sirf Mumbai ka: Delhi mein availability',
  'claim.tails-south': 'Tails: Mumbai aur Bengaluru mein availability',
  'claim.tails-double-spends': 'Tails: ek hi paisa do baar kharch hua',
};
