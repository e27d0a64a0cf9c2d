export const text = {
  // The case study's name, demo captions and closing sentences.
  name: 'Blockchains and a bank',
  about:
    'One partition, three ledgers: a longest chain takes payments back, Byzantine votes stop, and Raft serves the majority.',
  summary:
    'Seven replicas keep 50 families’ wallets, and Delhi is cut off for a minute. See who may still pay, and whose payment counts in the end. Inspired by Bitcoin and Tendermint: a simplified model, not affiliated.',
  why: 'Blockchains are often called CP. See what this one does in a partition.',
  'try.chain': 'Longest chain: pay in both cities',
  'try.chain.see': 'Delhi is cut off. From ₹500, Kabir pays ₹400 and Divya ₹300.',
  'try.chain.1': 'A fork: each side mines blocks of its own, and each has one of the two payments.',
  'try.chain.2': 'Six confirmations, its block and five on top: each is told Paid, ₹700 from ₹500.',
  'try.chain.3': 'Repaired. The longer fork wins, and the other is discarded with its payments.',
  'try.votes': 'BFT: 5 of 7 must vote',
  'try.votes.see': 'The same partition. To outvote 2 liars, a block needs 5 of the 7 replicas.',
  'try.votes.1': 'Delhi has 3 votes and the south 4. Neither has 5, so no block is decided.',
  'try.votes.2': 'Even the majority waits. Nobody is answered, and nobody is told anything false.',
  'try.votes.3': 'Repaired. The votes meet: one payment is decided, and the other declined.',
  'try.bank': 'Raft: a majority is enough',
  'try.bank.see': 'The same partition. A bank trusts its own machines, so 4 of 7 decide.',
  'try.bank.1': 'The south has 4 of 7, and Divya pays. Delhi has 3, and Kabir is refused.',
  'try.bank.2': 'In every family, only the member in the south can pay.',
  'try.deeper': 'Wait for 12 confirmations',
  'try.deeper.see': 'A payment now needs its block and 11 on top. The partition lasts two minutes.',
  'try.deeper.1': 'Both forks grow. Neither side can see that the other exists.',
  'try.deeper.2': 'Both payments have 12 confirmations, and both are told Paid.',
  'try.byzantine': 'A majority and one liar',
  'try.byzantine.see':
    'Delhi and Bengaluru hear only Mumbai, which is Byzantine: it votes with both.',
  'try.byzantine.1':
    'With Mumbai’s vote each side has 4. A block needs 5, so the lie achieves nothing.',
  'try.byzantine.2': 'Replayed with a plain majority, 4 of 7: each side decides blocks of its own.',
  'end.undone':
    'The chain answered both sides, and then undid {undone|payment|payments} that it had confirmed.',
  'end.forked': 'The ledger has forked. Wallets spent twice, once on each side: {double-spends}.',
  'end.final':
    'So far every confirmed payment stands. Paid in Delhi: {delhi-paid}; in the south: {south-paid}; waiting: {waiting}.',
  'end.votes':
    'BFT answered nobody in the partition: Kabir waited {kabir-waited}. No payment was undone.',
  'end.bank':
    'Raft confirmed {south-paid|payment|payments} in the south, and none in Delhi. All of them are final.',
  'end.deeper':
    'A longer partition beats any number of confirmations: {undone|payment|payments} undone, each after 12.',
  'end.byzantine':
    'One liar split a majority: {phones-paid} was paid from ₹500. Against liars it takes more than two thirds.',
  'said.1': '“Bitcoin is CP: everybody has the same ledger.”',
  'measured.1':
    'A longest chain answers on both sides of a partition: it is available, and not linearizable. Its double spends so far in this run: {chain-double-spends}.',
  'said.2': '“After six confirmations a payment is final.”',
  'measured.2':
    'Six guard against a small rival miner, not against a partition. Confirmed payments that the chain has undone so far in this run: {chain-undone}.',
  'said.3': '“A blockchain decides by a majority of its machines.”',
  'measured.3':
    'If machines may lie, it takes more than two thirds: 5 of 7 here. The last try shows what one liar does to a majority.',

  // Labels of the choices, sliders and metrics.
  choices: 'How do replicas agree?',
  'choice.chain': 'Longest chain',
  'choice.chain.gloss': 'Anyone adds a block',
  'choice.votes': 'BFT',
  'choice.votes.gloss': '5 of 7 must vote',
  'choice.bank': 'Raft',
  'choice.bank.gloss': '4 of 7 must agree',
  'slider.confirmations': 'Confirmations (longest chain)',
  'slider.confirmations.deep-1': '1 confirmation',
  'slider.confirmations.deep-6': '6 confirmations',
  'slider.confirmations.deep-12': '12 confirmations',
  'slider.mumbai': 'Mumbai’s replica (BFT)',
  'slider.mumbai.honest': 'Mumbai is honest',
  'slider.mumbai.byzantine': 'Mumbai lies',
  'slider.mumbai.majority': 'Mumbai lies, and 4 of 7 decide',
  'variant.joined': 'No partition',
  'variant.one-rack': 'One Delhi rack cut off',
  'variant.delhi-off': 'Delhi cut off for a minute',
  'variant.longer-partition': '12 confirmations, Delhi cut off for two minutes',
  'variant.byzantine': 'Mumbai lies to both cities',
  'variant.byzantine-majority': 'Mumbai lies, and 4 of 7 decide',
  'reading.delhi-paid': 'Paid in Delhi',
  'reading.south-paid': 'Paid in the south',
  'reading.south-paid.gloss': 'Payments confirmed in Mumbai and Bengaluru.',
  'reading.double-spends': 'Double spends',
  'reading.double-spends.gloss': 'Two payments that were confirmed from the same balance.',
  'reading.undone': 'Paid, then undone',
  'reading.undone.gloss': 'Confirmed payments that are in no replica’s chain any more.',
  'reading.forked-blocks': 'Blocks off the longest chain',
  'reading.forked-share': 'Share of blocks off the longest chain',
  'reading.answered': 'Answered',
  'reading.delhi-answered': 'Answered in Delhi',
  'reading.south-settled': 'Availability in the south, from 3 s after the cut',
  'reading.others-answered': 'Availability at the other six replicas',
  'reading.since-repair': 'From the repair to the first answer',
  'reading.all-paid-twice': 'Runs in which all 50 families were told Paid twice',
  'reading.undone-less-twice': 'Payments undone, less double spends',
  'reading.phones-undone': 'Runs in which a phone’s payment was undone',
  'reading.delhi-wins': 'Runs in which Delhi’s fork won',
  'reading.violations': 'Violations',
  'reading.diverged': 'Replicas failed to converge (1 is yes)',
  'reading.payment-p50': 'Payment p50',

  // Labels on the map.
  'cut.one-rack': 'One of Delhi’s racks',
};
