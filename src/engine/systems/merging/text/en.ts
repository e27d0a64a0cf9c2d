export const text = {
  // Story: name, tries and endings.
  name: 'Likes and lists',
  summary:
    'Three cities share CRDTs, data that merges: a counter of likes, a shopping list and a page. In a network partition every replica accepts writes, and after the repair all converge. That does not stop a seat from being sold twice.',
  about: 'Three cities count likes with a CRDT. Must they ask each other first?',
  why: 'It always answers, and no like is lost: the replicas merge their counts later.',
  'try.alone': 'Partition the three cities',
  'try.alone.see': 'Every replica goes on counting, but only its own city’s likes.',
  'try.together': 'Counter CRDT: 6 s apart, then repair',
  'try.together.see': 'Each replica counts only its own city’s likes.',
  'try.together.1': 'Repaired: the PN-Counter merges by adding up each city’s count.',
  'try.later-wins': 'The same with last write wins',
  'try.later-wins.see': 'Each replica counts only its own city’s likes.',
  'try.later-wins.1': 'Repaired: the count with the newest timestamp overwrites the others.',
  'try.list': 'Set CRDT: remove candles in Mumbai, add them in Delhi',
  'try.list.see': 'Meera puts candles on the list.',
  'try.list.1': 'Network partition: Meera and Kabir can’t see each other’s writes.',
  'try.list.2': 'Repaired: the replicas merge their lists.',
  'try.page': 'Text CRDT: write on one page in two cities',
  'try.page.see': 'Meera and Kabir can’t see each other’s line.',
  'try.page.1': 'Repaired: the sequence CRDT (Fugue) merges their pages.',
  'try.seats': 'Where a CRDT fails: sell the last seats',
  'try.seats.see': 'Each city sells the same 90 seats, to its own people.',
  'try.seats.1': 'Repaired: the replicas converge, below zero. Escrow would prevent that.',
  'end.diverged':
    '{likes-ok} likes confirmed. The replicas have diverged: they say from {likes-lowest} to {likes-highest}.',
  'end.converged': 'All three replicas converged on {likes-highest}, and no like is lost.',
  'end.converged-lost':
    'All three replicas converged on {likes-highest}, but {likes-ok} likes were confirmed: {likes-lost} are lost writes.',
  'end.list': 'Candles are on the list in {lists-with-candles} of 3 cities.',
  'end.add-wins': 'In an OR-Set, an add wins over a concurrent remove.',
  'end.page':
    'Both lines are on the page, each in one piece, in {pages-with-both-lines} of 3 cities.',
  'end.sold': 'Of 90 seats {seats-sold} are sold.',
  'end.oversold':
    'Oversold: 90 seats, promised to {seats-sold} people; {seats-oversold} have none.',
  'end.likes': '{likes-ok} likes confirmed, none of them lost.',
  'end.likes-lost': '{likes-ok} likes confirmed, {likes-lost} of them lost.',
  'said.1': '“With CRDTs, conflicts resolve themselves.”',
  'measured.1':
    'The replicas converge, but an invariant such as “no seat is sold twice” can still break. Of 90 seats {seats-sold} are sold.',

  // Controls: choices, sliders, views and readings.
  'choice.ap.gloss': 'CRDT: merge',
  'choice.later-wins': 'LWW',
  'choice.later-wins.gloss': 'last write wins',
  'choice.shared-out': 'Escrow',
  'choice.shared-out.gloss': 'city shares',
  'choice.decided-by-hand': 'Siblings',
  'choice.decided-by-hand.gloss': 'keep all versions',
  'view.likes.likes': 'Likes',
  'view.seats.seats': 'Seats',
  'view.shared.list': 'Shopping list',
  'view.shared.page': 'Page',
  'reading.likes-accepted': 'Likes accepted',
  'reading.likes-missing': 'Missing in a city',
  'reading.likes-missing.gloss':
    'Accepted likes, less the count of the city that has fewest. A CRDT catches up after the repair; last write wins never does.',
  'reading.likes-refused': 'Likes refused',
  'reading.tickets-sold': 'Seats sold',
  'reading.seats-in-stock': 'Seats left',
  'reading.seats-in-stock.gloss':
    'What all replicas hold together. Below zero, seats were sold more than once.',
  'reading.buyers-refused': 'Not answered',
  'reading.list-edits': 'Edits accepted',
  'reading.list-siblings': 'Versions in Mumbai',
  'reading.list-refused': 'Edits refused',
  'reading.page-edits': 'Edits accepted',
  'reading.page-refused': 'Edits refused',

  // Map: places, people, services, stages and calls.
  'person.sunita': 'Sunita',
  'person.arjun': 'Arjun',
  'person.farah': 'Farah',
  'person.imran': 'Imran',
  'person.priya': 'Priya',
  'person.joseph': 'Joseph',
  'person.fan-mumbai-#': 'Mumbai’s fan #',
  'person.buyer-mumbai-#': 'Mumbai’s buyer #',
  'person.fan-delhi-#': 'Delhi’s fan #',
  'person.buyer-delhi-#': 'Delhi’s buyer #',
  'person.fan-bengaluru-#': 'Bengaluru’s fan #',
  'person.buyer-bengaluru-#': 'Bengaluru’s buyer #',
  'value.likes.likes': '♥ #',

  // Claims.
  'claim.likes-answered': 'Likes answered in time, in every city',
  'claim.likes-apart': 'Likes of other cities that a replica lacks just before the repair',
  'claim.likes-agree': 'From the repair until all replicas converge',
  'claim.likes-lost': 'PN-Counter: acknowledged likes that are lost at the end',
  'claim.likes-lost-lww': 'The same with last write wins',
  'claim.list-kept':
    'OR-Set: replicas whose list has diyas and lamps after the repair, and no sweets',
  'claim.list-versions':
    'Siblings: concurrent versions of the list that Lata sees after the repair',
  'claim.list-back':
    'Siblings: replicas whose list has the sweets again, once she has merged by union',
  'claim.page-whole': 'Sequence CRDT: replicas whose page has all three words whole, in one order',
  'claim.page-backwards': 'The same, typed from the last letter to the first',
  'claim.seats-left': 'Seats left of 90 that three cities sold during a partition',
  'claim.seats-shared-sold': 'Escrow: seats sold if each city has 30 of its own to sell',
  'claim.seats-one-city': 'The same, if only Mumbai buys: 60 stay free',
};
