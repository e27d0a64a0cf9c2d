import { shared } from '../../upi/text/en.ts';

export const text = {
  name: 'UPI on a festival evening',
  summary:
    '240 customers pay each other. From 60 s on they pay ten times as often, and from 70 s to 100 s a network partition cuts one bank off. A simplified model, not affiliated with NPCI or any bank.',
  about: 'One bank is cut off at peak load. Can a circuit breaker tame the retry storm?',
  why: 'Every Pending ends as paid or reversed, if phones back off between retries.',
  'try.evening': 'One bank is cut off for 30 seconds',
  'try.evening.see': 'Twelve payments a second, all answered.',
  'try.evening.1': 'Network partition: Bengaluru bank is cut off. Open payments pile up.',
  'try.evening.2': 'After a 15 s timeout, phones say Pending.',
  'try.evening.3': 'Repaired. The switch retries, and each payment is paid or reversed.',
  'try.storm': 'Retry storm: two status checks a second',
  'try.storm.see': 'Every Pending phone keeps asking.',
  'try.storm.1': 'A retry storm overloads the switch. Even Mumbai to Delhi times out.',
  'try.storm.2': 'The bank is back, and the retry storm goes on.',
  'try.storm-breaker': 'The same storm, with a circuit breaker',
  'try.storm-breaker.see': 'Five timeouts in a row open the breaker.',
  'try.storm-breaker.1':
    'Open: Meera is refused at once. Half-open comes 5 s after the last timeout.',
  'try.storm-breaker.2': 'The bank is back. Once it answers a call, the breaker closes.',
  'end.bystanders':
    'Between Mumbai and Delhi {bystander-answered} of {bystander-requests} payments were answered. All Pending so far: {timed-out}.',
  'end.compare': '“Side by side” shows it without the breaker, too.',
  'end.none-pending': 'Payments so far: {payments}, none Pending.',
  'end.pending': 'Were Pending: {timed-out}. Paid since: {paid-late}, reversed: {reversed-late}.',
  'end.resolved':
    'Were Pending: {timed-out}. Paid since: {paid-late}, reversed: {reversed-late}, the last at {last-resolved-at}.',
  'end.money-conserved': 'No rupee was created or lost.',
  'end.money-created': '{money-created} came from nowhere.',
  'end.money-lost': '{money-lost} is gone.',
  'end.still-pending': 'Phones that have not checked yet: {pending}.',
  'said.1': '“On Diwali a payment takes 2.5 s, and 94 % succeed.” (Assumed figures.)',
  'measured.1':
    'Latency, p50: {payment-median}. Answered: {payment-availability}. The switch’s capacity is our setting.',
  'reading.other-banks-answered': 'Mumbai–Delhi served',
  'reading.other-banks-answered.gloss':
    'Payments between the Mumbai and Delhi banks since the partition began. They need nothing of the Bengaluru bank.',
  'person.mumbai-#': 'Mumbai customer #',
  'person.delhi-#': 'Delhi customer #',
  'person.bengaluru-#': 'Bengaluru customer #',

  'claim.whole-answered': 'No partition: payments that are answered in time',
  'claim.whole-median': 'No partition: p50 latency of a payment',
  'claim.cut-pending': 'A bank is cut off for 30 s: payments that go Pending',
  'claim.cut-paid-late': 'A bank is cut off for 30 s: Pending ones that are paid later',
  'claim.cut-open': 'A bank is cut off for 30 s: payments still unresolved at the end',
  'claim.cut-money': 'In the middle of the partition: rupees created or lost',
  'claim.breaker-pending': 'With a circuit breaker: payments that go Pending',
  'claim.two-phase-money': '2PC: rupees created or lost',
  'claim.lost-money': 'Only a bank’s replies are lost: rupees created or lost',
  'claim.hasty-money': 'Only its replies are lost, and a timeout refunds the payer: rupees created',
  'claim.whole-pending': 'No partition: payments that go Pending',
  'claim.cut-known': 'From the repair until the switch knows the last outcome',
  'claim.rule-others': 'First status check after 90 s: payments answered between Mumbai and Delhi',
  'claim.growing-others': 'Exponential backoff: payments answered between Mumbai and Delhi',
  'claim.storm-others': 'A retry storm: payments answered between Mumbai and Delhi',
  'claim.storm-breaker-others':
    'The same storm with a circuit breaker: payments answered between Mumbai and Delhi',
  'claim.two-phase-pending': '2PC: Pending, of the payments begun in the partition',
  'claim.two-phase-doubt': '2PC: payments in doubt at the bank that is cut off',
  'claim.lost-saga-money':
    'Only its replies are lost, in a saga with compensation: rupees created or lost',
  'claim.lost-two-phase-money': 'Only its replies are lost, in 2PC: rupees created or lost',
  'claim.slow-given-back': 'A bank does five postings a second: payments debited and then reversed',
  'claim.limit-given-back': 'The same with a rate limit of four a second at the switch',
  ...shared,
};
