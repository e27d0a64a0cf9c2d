export const text = {
  name: 'Cassandra in three cities',
  about:
    'Nine replicas and ten consistency levels: who is answered, how fast, and which level protects a balance.',
  summary:
    'Nine replicas, three in each city. The consistency level says how many must answer a request; the map shows what that costs, and when nobody can. Inspired by Apache Cassandra: a simplified model, not affiliated.',
  why: 'QUORUM is often recommended for money. See whether it is enough.',
  'try.quorum': 'QUORUM: two payments, one balance',
  'try.quorum.see': 'Nothing is cut. From ₹600, Meera pays ₹400 and Kabir ₹300 at once.',
  'try.quorum.1': 'Meera pays ₹400 and Kabir ₹300. Each first reads 5 of 9 replicas: ₹600.',
  'try.quorum.2': 'Both read before either wrote, so both are told Paid.',
  'try.serial': 'SERIAL: the same two, through Paxos',
  'try.serial.see': 'The same two payments, each as a conditional write.',
  'try.serial.1':
    'Prepare: each coordinator asks the replicas to promise its ballot, a numbered turn.',
  'try.serial.2':
    'Reject: replicas have promised the higher ballot. The loser waits a random time.',
  'try.serial.3': 'The loser tries again with a higher ballot, and reads the balance afresh.',
  'try.local-serial': 'LOCAL_SERIAL from two cities',
  'try.local-serial.see': 'The same two payments. Now each city runs a Paxos of its own.',
  'try.local-serial.1':
    'Each city agreed on its own payment without asking the other. Last write wins will keep only one.',
  'try.levels': 'Cut Delhi off, and lower the level',
  'try.levels.see': 'Delhi is cut off with 3 of the 9 replicas. Meera and Kabir pay at each level.',
  'try.levels.all': 'ALL needs all 9 replicas. Both are refused.',
  'try.levels.quorum':
    'Replayed at QUORUM, 5 of 9: Mumbai reaches 6 and pays. Delhi has 3 and refuses.',
  'try.levels.local-quorum':
    'Replayed at LOCAL_QUORUM, 2 of a city’s 3: both pay, and the balances diverge.',
  'end.quorum':
    'A quorum is not a lock. {paid} was paid from ₹600, {balance} is left, and no cable was cut.',
  'end.serial':
    'One paid {paid}; the other found {balance} and was declined. Meera waited {meera-latency}, Kabir {kabir-latency}.',
  'end.local-serial':
    'LOCAL_SERIAL is a lock only within one city. {paid} was paid from ₹600, and {never-debited} was never debited.',
  'end.levels':
    'A lower level answers more people. The price: of {paid} paid, the newest balance misses {never-debited}.',
  'end.no-lock':
    'This level is not a lock: {double-spends|double spend|double spends}, without any partition.',
  'end.double-spends':
    'Two payments started from one balance {double-spends|time|times}. Never debited: {never-debited}.',
  'end.safe':
    'So far no two payments started from one balance. Requests refused or timed out: {unanswered}.',
  'said.1': '“For money, read at QUORUM and write at QUORUM.”',
  'measured.1':
    'Both payers can read before either writes. Double spends in this run at QUORUM: {quorum-double-spends}; at SERIAL: {serial-double-spends}.',
  'said.2': '“LOCAL_SERIAL is the same lock, only faster.”',
  'measured.2':
    'Only if one city uses the key. Double spends in this run at LOCAL_SERIAL: {local-serial-double-spends}.',
  'said.3': '“With three data centres, Cassandra is always available.”',
  'measured.3':
    'That depends on the level. Requests refused or timed out in this run: {unanswered}.',

  choices: 'Consistency level',
  'choice.one': 'ONE',
  'choice.one.gloss': 'Any 1 of the 9 replicas',
  'choice.local-one': 'LOCAL_ONE',
  'choice.local-one.gloss': '1 of this city’s 3 replicas',
  'choice.two': 'TWO',
  'choice.two.gloss': 'Any 2 of the 9 replicas',
  'choice.local-quorum': 'LOCAL_QUORUM',
  'choice.local-quorum.gloss': '2 of this city’s 3 replicas',
  'choice.local-serial': 'LOCAL_SERIAL',
  'choice.local-serial.gloss': 'Paxos among 2 of this city’s 3 replicas',
  'choice.three': 'THREE',
  'choice.three.gloss': 'Any 3 of the 9 replicas',
  'choice.quorum': 'QUORUM',
  'choice.quorum.gloss': 'Any 5 of the 9 replicas',
  'choice.serial': 'SERIAL',
  'choice.serial.gloss': 'Paxos among 5 of the 9 replicas',
  'choice.each-quorum': 'EACH_QUORUM',
  'choice.each-quorum.gloss': '2 of the 3 replicas in every city',
  'choice.all': 'ALL',
  'choice.all.gloss': 'All 9 replicas',
  'slider.customers': 'Customers',
  'slider.customers.off': 'Phones only',
  'slider.customers.on': '24 customers',
  'slider.customers.on.gloss': 'They pay from 12 wallets, each shared by two cities',
  'variant.joined': 'No partition',
  'variant.one-rack': 'One Mumbai rack cut off',
  'variant.two-racks': 'Two Mumbai racks cut off',
  'variant.delhi-off': 'Delhi cut off',
  'variant.all-apart': 'All cities apart',
  'variant.no-rival': 'one writer, in Mumbai',
  'variant.wallets': 'wallets shared by two cities',
  'variant.local-wallets': 'wallets used in one city',
  'variant.wallets-delhi-off': 'shared wallets, Delhi cut off for 20 s',
  'reading.mumbai-answered': 'Mumbai answered',
  'reading.mumbai-answered.gloss':
    'Availability in Mumbai: the share of its requests that were answered.',
  'reading.delhi-answered': 'Delhi answered',
  'reading.delhi-answered.gloss':
    'Availability in Delhi: the share of its requests that were answered.',
  'reading.double-spends': 'Double spends',
  'reading.double-spends.gloss': 'Two payments that succeeded from the same balance.',
  'reading.never-debited': 'Paid, not debited',
  'reading.never-debited.gloss':
    'What payers were told is paid, less what the newest balances have lost.',
  'reading.payment-p50': 'Payment p50',
  'reading.write-p50': 'p50 of a write without a read',
  'reading.violations': 'Violations',
  'reading.all-answered': 'Availability',
  'reading.delhi-in-partition': 'Availability in Delhi during the partition',
  'reading.south-in-partition': 'Availability elsewhere during the partition',

  'cut.all-apart': 'All cities apart',
  'cut.two-racks': 'Two of Mumbai’s racks',
};
