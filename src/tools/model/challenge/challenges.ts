import ABD from '../../../docs/protocols/abd.js?raw';
import GOSSIP from '../../../docs/protocols/gossip.js?raw';
import PRIMARY_BACKUP from '../../../docs/protocols/primary-backup.js?raw';
import { raftCourseSource } from './raft-course.ts';
import type { RaftCourseStage } from './raft-course.ts';
import {
  EMPTY_STARTER,
  GOSSIP_STARTER,
  LOCAL_ONLY_SOLUTION,
  PRIMARY_STARTER,
  QUORUM_STARTER,
} from './sources.ts';

const stage = <Id extends string>(id: Id, number: RaftCourseStage, section: string) => ({
  id,
  starter: raftCourseSource(number, 'starter'),
  solution: raftCourseSource(number, 'solution'),
  runs: 12,
  /** The section of the extended Raft paper that this stage covers. */
  section,
});

/**
 * The challenges for a user's own protocol, in teaching order. Shared links contain the ids, so an
 * id must never change. `runs` is the number of fixed test runs, which are played before the search
 * for bugs.
 */
export const CHALLENGES = [
  { id: 'always-answer', starter: EMPTY_STARTER, solution: LOCAL_ONLY_SOLUTION, runs: 30 },
  { id: 'converge', starter: GOSSIP_STARTER, solution: GOSSIP, runs: 30 },
  { id: 'never-wrong', starter: PRIMARY_STARTER, solution: PRIMARY_BACKUP, runs: 60 },
  { id: 'survive-a-crash', starter: QUORUM_STARTER, solution: ABD, runs: 60 },
  // This challenge has no solution, because the CAP theorem rules one out.
  { id: 'beat-cap', starter: PRIMARY_BACKUP, solution: null, runs: 2 },
  stage('raft-election', 1, '5.1, 5.2'),
  stage('raft-replication', 2, '5.3'),
  stage('raft-restarts', 3, '5.5'),
  stage('raft-commit', 4, '5.4'),
] as const;

export type ChallengeId = (typeof CHALLENGES)[number]['id'];
