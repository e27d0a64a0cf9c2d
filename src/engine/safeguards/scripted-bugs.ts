import type { SafeguardId } from './list.ts';

/** The bugs that a course teaches, each with the safeguards that would hide its harm. */
const HIDDEN_BY = {
  'vote-not-persisted': ['preVote'],
  'log-not-persisted-before-reply': [],
  'commit-old-term-by-counting': ['preVote'],
  'majority-of-reachable': ['checkQuorum'],
  'lease-with-drifting-clock': [],
  'direct-switch': [],
  'hints-count-towards-quorum': [],
  'first-answer-wins': ['hintedHandoff', 'antiEntropy'],
} as const satisfies Readonly<Record<string, readonly SafeguardId[]>>;

/** The name of an injectable bug that a course teaches. */
export type TaughtBug = keyof typeof HIDDEN_BY;

export const isTaughtBug = (name: string): name is TaughtBug => Object.hasOwn(HIDDEN_BY, name);

export const safeguardsToDisableForBug = (bug: TaughtBug): readonly SafeguardId[] => HIDDEN_BY[bug];
