/**
 * Divides the coding challenges into two series, each numbered from 1: the basic challenges, and
 * the stages in which the user builds Raft.
 */
import { CHALLENGES, CHALLENGE_RULES } from '../model.ts';
import type { ChallengeId } from '../model.ts';
import type { CodeMessages } from './text/en.ts';

export const RAFT_PAPER_URL = 'https://raft.github.io/raft.pdf';

export const BASIC_CHALLENGES = CHALLENGES.filter((challenge) => !('section' in challenge));
export const RAFT_STAGES = CHALLENGES.filter((challenge) => 'section' in challenge);

export const findRaftStage = (challenge: ChallengeId | null) =>
  RAFT_STAGES.find(({ id }) => id === challenge);

export const nextChallengeId = (challenge: ChallengeId): ChallengeId | undefined =>
  CHALLENGES[CHALLENGES.findIndex(({ id }) => id === challenge) + 1]?.id;

/**
 * Returns true if clients send requests in this challenge. Only the first Raft stage has no
 * clients, because it covers just leader election.
 */
export const challengeHasClients = (challenge: ChallengeId | null): boolean =>
  challenge === null ||
  challenge === 'beat-cap' ||
  CHALLENGE_RULES[challenge].faults.change !== null;

export function numberedChallengeTitle(text: CodeMessages, challenge: ChallengeId): string {
  const numberIn = (series: readonly { id: ChallengeId }[]): number =>
    series.findIndex(({ id }) => id === challenge) + 1;
  const stage = numberIn(RAFT_STAGES);
  const number = stage > 0 ? text.course.stage({ stage }) : `${numberIn(BASIC_CHALLENGES)}.`;
  return `${number} ${text.challenges.titles[challenge]}`;
}
