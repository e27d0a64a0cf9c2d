export const text = {
  // Story: name, tries and endings.
  name: 'Wallet, card, NEFT',
  summary:
    'Each city pays from its own replica of the wallet (AP). Reconciliation, the matching of accounts, comes later. In a network partition a replica approves up to ₹300 of a wallet, then refuses. Real NEFT debits you at once and settles between banks in batches; this model checks the balance only at the batch. A simplified model of a wallet like Paytm’s; not affiliated.',
  about: 'Two cities pay from one wallet in a network partition. Who bears the loss?',
  why: 'It answers up to a limit of ₹300, then refuses. Reconciliation lists every conflict.',
  'try.both': 'CRDT: pay on both sides of a partition',
  'try.both.see': 'Kabir and Divya share ₹300.',
  'try.both.1': 'Both paid ₹200. Each replica knows only its own side’s payment.',
  'try.both.2': 'Repaired: the wallet is a grow-only set of payments, so both are kept.',
  'try.later-wins': 'The same with last write wins',
  'try.later-wins.see': 'The balance with the newest timestamp wins.',
  'try.later-wins.1': 'Both paid ₹200. Each side says ₹100.',
  'try.later-wins.2': 'Repaired: Kabir’s write is newer, so Divya’s debit is a lost write.',
  'try.shared-out': 'Escrow: give each city its own share',
  'try.shared-out.see': 'Each of the five cities may spend ₹60 of the ₹300.',
  'try.shared-out.1': 'Kabir’s ₹200 is more than Delhi’s share. Divya’s ₹50 fits.',
  'try.majority': 'CP: let a majority decide',
  'try.majority.see': 'Three of the five replicas must agree to each payment.',
  'try.majority.1': 'Only the south has a majority: Divya can pay, Kabir cannot.',
  'try.majority.2': 'Repaired: the north’s replicas catch up.',
  'try.card': 'Card: offline approval',
  'try.card.see': 'Their card has ₹500. Divya pays ₹400, then Kabir ₹300.',
  'try.card.1': 'After a 2 s timeout, Kabir’s terminal approved offline: below its floor limit.',
  'try.card.2': 'Repaired: the terminal sends the sale to the bank.',
  'try.neft': 'NEFT: batch settlement',
  'try.neft.see': 'A batch every 10 s here, every half hour in real NEFT.',
  'try.neft.1': 'Both orders are accepted. Only Divya’s can reach the next batch.',
  'try.neft.2': 'Repaired: Kabir’s order waits for the batch at 20 s.',
  'try.crowd': 'A 30 s partition while 150 people pay',
  'try.crowd.see': 'Fifty wallets, each shared by two cities.',
  'try.crowd.1': 'Repaired: the replicas merge, and reconciliation lists the conflicts.',
  'end.family':
    'Told “Paid”: {family-ok} of {family-requests}. The wallet had ₹300 and now says {family-balance}.',
  'end.family-owes': 'They owe it {family-overdraft-rupees}.',
  'end.family-lost': 'It looks right, but {family-lost-rupees} was never debited.',
  'end.family-refused': 'Never falling below zero costs availability.',
  'end.card-declined':
    'The bank declined it after the sale. The account is right, and the shop loses {family-card-declined-rupees}.',
  'end.card': 'The bank has declined no sale.',
  'end.neft-late':
    'Kabir’s order missed its batch, and was paid after {family-neft-delay}. Not a rupee is missing.',
  'end.neft': 'No order was paid late.',
  'end.no-payments': 'Nobody has paid from a wallet yet.',
  'end.answered': '{wallet-answered} of {wallet-requests} wallet payments were answered.',
  'end.overdrafts':
    'The price: {overdraft-rupees} below zero, in {overdrafts} of {wallets} wallets.',
  'end.lost': '{lost-rupees} was told “Paid” and never debited.',
  'end.minority':
    'On the side that was cut off, approved: {minority-wallet-ok} of {minority-wallet} by wallet, {minority-card-ok} of {minority-card} by card, {minority-neft-ok} of {minority-neft} by NEFT, which pays later.',
  'said.1': '“Only 0.01 % of payments conflict.” (An assumed figure.)',
  'measured.1':
    'Below zero: {overdrafts} of {wallets} wallets. It depends on the workload: here two cities share every wallet.',
  'said.2': '“If balances differ, the latest timestamp settles it.”',
  'measured.2':
    'Debits lost so far: {lost-rupees}. Choose last write wins and pay on both sides of a partition, and one is lost. It suits a profile picture, but not a balance.',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.merge-answered':
    'CRDT merge: payments that are answered; a refusal at a limit is no answer',
  'claim.merge-failed':
    'CRDT merge: payments that fail for another reason than the partition limit',
  'claim.merge-quick': 'CRDT merge: payments that are answered within 5 ms',
  'claim.merge-family-paid': 'CRDT merge: of Kabir and Divya, who are told “Paid”',
  'claim.merge-family-left': 'CRDT merge: rupees left in Kabir’s and Divya’s wallet',
  'claim.merge-below-zero': 'CRDT merge: wallets below zero',
  'claim.merge-beyond-limit': 'CRDT merge: wallets more than ₹300 below zero',
  'claim.merge-forgotten': 'CRDT merge: payments told “Paid” and never debited',
  'claim.merge-approved': 'CRDT merge: payments approved during the partition',
  'claim.merge-unexplained': 'CRDT merge: rupees that reconciliation does not explain',
  'claim.lww-answered':
    'Last write wins: payments that are answered; a refusal at a limit is no answer',
  'claim.lww-quick': 'Last write wins: payments that are answered within 5 ms',
  'claim.lww-family-paid': 'Last write wins: of Kabir and Divya, who are told “Paid”',
  'claim.lww-family-left': 'Last write wins: rupees left in Kabir’s and Divya’s wallet',
  'claim.lww-family-lost': 'Last write wins: rupees of Kabir and Divya that are never debited',
  'claim.lww-rupees': 'Last write wins: rupees told “Paid” and never debited',
  'claim.lww-forgotten': 'Last write wins: payments told “Paid” and never debited',
  'claim.lww-unexplained': 'Last write wins: rupees that reconciliation does not explain',
  'claim.cp-divya-paid': 'CP: Divya’s payments that go through',
  'claim.cp-kabir-paid': 'CP: Kabir’s payments that go through',
  'claim.cp-family-left': 'CP: rupees left in Kabir’s and Divya’s wallet',
  'claim.cp-below-zero': 'CP: wallets below zero',
  'claim.cp-unexplained': 'CP: rupees that reconciliation does not explain',
  'claim.share-answered': 'Escrow: payments that are answered; a refusal at a limit is no answer',
  'claim.share-below-zero': 'Escrow: wallets below zero',
  'claim.share-approved': 'Escrow: payments approved during the partition',
  'claim.share-unexplained': 'Escrow: rupees that reconciliation does not explain',
  'claim.cards-offline': 'Cards, the north cut off: sales approved offline',
  'claim.cards-above-floor':
    'Cards, the north cut off: offline sales above the floor limit of ₹500',
  'claim.cards-need-line':
    'Cards, the north cut off: of the others, refused for want of the network',
  'claim.cards-family-paid': 'Cards, the north cut off: of Kabir and Divya, who are told “Paid”',
  'claim.cards-merchant-lacks': 'Cards, the north cut off: rupees that Kabir’s shop never gets',
  'claim.neft-accepted': 'NEFT, the north cut off: orders that are accepted',
  'claim.neft-paid-in-cut': 'NEFT, the north cut off: orders paid before the repair',
  'claim.neft-paid-after': 'NEFT, the north cut off: orders paid 12 s after the repair',
  'claim.all-agree': 'Wallet, cards and NEFT: from the repair until the replicas converge',
};
