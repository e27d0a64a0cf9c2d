export const text = {
  // Story: name, tries and endings.
  name: 'UPI: why Pending?',
  summary:
    'Meera’s bank debits, Divya’s bank credits, and the switch between them logs each step. After a timeout this model never guesses the outcome; NPCI does report some merchant payments as deemed accepted. Three replicas and a Raft majority for each service are our choice. A simplified model, not affiliated with NPCI or any bank.',
  about: 'One payment, two banks and a switch. What if a bank times out halfway?',
  why: 'This model never guesses: while the outcome is unknown, the phone says Pending.',
  'try.way': 'Follow one payment',
  'try.way.see': 'Meera’s bank debits ₹300, then Divya’s credits it.',
  'try.way.1': 'Both banks have confirmed. Only now does the phone say Paid.',
  'try.pending': 'Pay Divya while her bank is cut off',
  'try.pending.see': 'The debit succeeds, and the credit times out.',
  'try.pending.1': 'Pending: Meera is debited, and nobody knows whether Divya is credited.',
  'try.pending.2': 'Repaired. The switch retries with the same idempotency key.',
  'try.returned': 'Divya pays while her own bank is cut off',
  'try.returned.see': 'Has her bank debited her? The call times out.',
  'try.returned.1': 'Pending. The switch asks for a reversal, whether she was debited or not.',
  'try.returned.2': 'Repaired. The reversal reaches her bank.',
  'try.hasty': 'Why not refund at once?',
  'try.hasty.see': 'Divya’s bank credits the money. Only its reply is lost.',
  'try.hasty.1': 'The injected bug: the switch took a timeout for a failure, and refunded Meera.',
  'try.two-phase': 'Two-phase commit (2PC)',
  'try.two-phase.see': 'Meera’s bank prepares. Divya’s never votes.',
  'try.two-phase.1': 'Nothing is committed yet, so the switch can safely abort.',
  'end.balances': 'Meera has {meera-balance}, Divya {divya-balance}.',
  'end.way': 'It took {resolution-time}.',
  'end.pending': 'It ended after {resolution-time}, without a second payment.',
  'end.returned': 'The same Pending, another end: not paid, after {resolution-time}.',
  'end.hasty': 'That is why a timeout means Pending.',
  'end.two-phase': 'Aborted after {resolution-time}: a clear no, and no Pending.',
  'end.no-payments': 'No payment has been answered yet.',
  'end.payments': 'Payments: {payments}, of them Pending: {timed-out}.',
  'end.money-conserved': 'No rupee was created or lost.',
  'end.money-created': '{money-created} came from nowhere.',
  'end.money-lost': '{money-lost} is gone.',
  'said.1': '“A UPI payment takes 2.5 s.” (An assumed figure.)',
  'measured.1':
    'Latency, p50: {payment-median}. The model has no PIN, no app and no core banking system.',
  'said.2': '“UPI uses two-phase commit, and all replicas must confirm.”',
  'measured.2':
    'UPI debits, then credits, and reverses on failure; 2PC is here to compare. In this model a Raft majority confirms each step: our choice, not a fact about UPI.',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.successor-frees':
    '2PC, the coordinator’s leader crashes once both banks are prepared: the money is held for',
  'claim.alone-holds': 'The same with an unreplicated coordinator, back after 20 s',
  'claim.alone-pending': 'An unreplicated switch that never returns: payments Pending for ever',
};
