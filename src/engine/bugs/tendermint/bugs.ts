import type { TendermintBug } from '../../protocol/tendermint/state.ts';
import { NO_FAULT_WEIGHTS } from '../bug.ts';
import type { Bug, BugProfileOverrides } from '../bug.ts';
import { DEFAULT_PROFILE } from '../profile.ts';

const tendermintBug = (name: TendermintBug, overrides: BugProfileOverrides): Bug => ({
  name,
  protocol: 'tendermint',
  property: 'one-block-a-height',
  profile: {
    ...DEFAULT_PROFILE,
    modes: ['bft'],
    ...overrides,
    tendermint: { ...overrides.tendermint, bug: name },
  },
});

export const TENDERMINT_BUG_CASES: readonly Bug[] = [
  tendermintBug('votes-of-reachable', { weather: { cut: 40 } }),
  // `lock-forgotten` needs one replica to decide a block while the others start a new round. Message loss and very
  // short timeouts are enough to cause that.
  tendermintBug('lock-forgotten', {
    places: 4,
    weather: NO_FAULT_WEIGHTS,
    tendermint: { timeout: 1000, timeoutDelta: 2000, equivocation: 'random' },
  }),
  // Use 7 replicas: with 4, a plain majority is already over two thirds, which would hide this bug.
  tendermintBug('plain-majority', {
    places: 7,
    weather: { block: 20 },
    tendermint: { equivocation: 'split' },
  }),
];
