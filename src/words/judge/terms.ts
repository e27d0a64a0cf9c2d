/** The names of the consistency models, in every language. */
export const TERMS = {
  linearizable: 'Linearizable',
  sequential: 'Sequential consistency',
  'bounded-staleness': 'Bounded staleness',
  causal: 'Causal consistency',
  'causal-convergence': 'Causal convergence',
  'weak-causal': 'Weak causal consistency',
  pram: 'PRAM',
  'read-atomic': 'Read atomic, in session order',
  'read-committed': 'Read committed',
  'read-your-writes': 'Read-your-writes',
  'monotonic-reads': 'Monotonic reads',
  'monotonic-writes': 'Monotonic writes',
  'writes-follow-reads': 'Writes follow reads',
  'strong-eventual': 'Strong eventual consistency',
  eventual: 'Eventual consistency',
} as const;

/** In the drawing of which model implies which, where room is short. */
export const SHORT_TERMS = {
  ...TERMS,
  sequential: 'Sequential',
  causal: 'Causal',
  'weak-causal': 'Weak causal',
  'read-atomic': 'Read atomic',
  'read-your-writes': 'Read your writes',
  'strong-eventual': 'Strong eventual',
  eventual: 'Eventual',
} as const;

/** How available a model can be in a network partition (Bailis et al., HAT, VLDB 2014). */
export const UNDER_CUT_TERMS = {
  unavailable: 'Unavailable',
  sticky: 'Sticky available',
  total: 'Totally available',
} as const;

/** The names of the business invariants. */
export const RULE_TERMS = {
  doubleBooking: 'No double booking',
  overselling: 'No overselling',
  negative: 'No negative balance',
  bank: 'Bank total',
  set: 'Set',
  queue: 'Queue',
  counter: 'Counter',
  uniqueIds: 'Unique ids',
} as const;
