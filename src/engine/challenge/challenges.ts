import {
  ABD,
  EMPTY,
  GOSSIP,
  GOSSIP_STARTER,
  LOCAL,
  PRIMARY_BACKUP,
  PRIMARY_STARTER,
  QUORUM_STARTER,
} from './sources.ts';

/** In the order in which they are taught. Links name them, so an id never changes. */
export const CHALLENGES = [
  { id: 'always-answer', starter: EMPTY, solution: LOCAL, runs: 30 },
  { id: 'converge', starter: GOSSIP_STARTER, solution: GOSSIP, runs: 30 },
  { id: 'never-wrong', starter: PRIMARY_STARTER, solution: PRIMARY_BACKUP, runs: 60 },
  { id: 'survive-a-crash', starter: QUORUM_STARTER, solution: ABD, runs: 60 },
  // By the CAP theorem, there is no solution.
  { id: 'beat-cap', starter: PRIMARY_BACKUP, solution: null, runs: 2 },
] as const;

export type ChallengeId = (typeof CHALLENGES)[number]['id'];
