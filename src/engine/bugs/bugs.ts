import type { Bug } from './bug.ts';
import { DYNAMO_BUG_CASES } from './dynamo/bugs.ts';
import { PAYMENT_BUG_CASES } from './raft/payment-bugs.ts';
import { RAFT_BUG_CASES } from './raft/bugs.ts';
import { TENDERMINT_BUG_CASES } from './tendermint/bugs.ts';

/** Every bug that can be injected into a built-in protocol or data type. */
export const INJECTABLE_BUGS: readonly Bug[] = [
  ...RAFT_BUG_CASES,
  ...PAYMENT_BUG_CASES,
  ...DYNAMO_BUG_CASES,
  ...TENDERMINT_BUG_CASES,
];
