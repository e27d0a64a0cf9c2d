/**
 * The questions that people often ask about the CAP theorem and replication. Their texts are in
 * `text/questions/`.
 */
import type { SceneId } from './list.ts';

/**
 * Maps the id of each question to the scene (a short scripted run) that demonstrates its answer.
 * The ids appear in URLs.
 */
export const SCENE_BY_QUESTION = {
  'partition-or-shard': 'fault',
  'during-partition': 'choice',
  'available-or-tolerant': 'cutOff',
  'all-three': 'choice',
  relational: 'relational',
  'no-partition': 'latency',

  'why-majority': 'majority-of-reachable',
  'majority-enough': 'majority-enough',
  'odd-count': 'odd-count',
  'two-sites': 'two-sites',
  'more-replicas': 'more-replicas',
  'lost-quorum': 'lost-quorum',
  'force-new-leader': 'force-new-leader',
  'failover-loss': 'failover-loss',
  'lock-holders': 'lock-holders',
  'split-brain': 'twoLeaders',
  'minority-leader': 'twoLeaders',
  'step-down': 'stepsDown',
  'old-leader': 'stepsDown',
  'partial-partition': 'partial-partition',

  'committed-entry': 'committed-entry',
  'election-restriction': 'election-restriction',
  'one-per-term': 'splitVote',
  election: 'elected',
  'uncommitted-entry': 'uncommitted-entry',
  'older-term': 'olderTerm',
  'during-election': 'during-election',
  'failover-time': 'during-election',
  'election-timeout': 'election-timeout',
  'follower-write': 'follower-write',
  'leader-transfer': 'leader-transfer',
  'persisted-vote': 'vote-not-persisted',
  'persisted-log': 'log-not-persisted-before-reply',
  'slow-disk': 'slow-disk',
  'crashed-or-slow': 'crashed-or-slow',
  'pre-vote': 'preVote',
  'check-quorum': 'checkQuorum',
  'random-timeouts': 'randomTimeouts',
  'joint-consensus': 'direct-switch',

  'leader-read': 'readIndex',
  'reads-in-log': 'reads-in-log',
  'lease-read': 'lease-with-drifting-clock',
  'follower-read': 'staleFollower',
  'how-eventual': 'catchesUp',
  'knows-stale': 'knows-stale',
  'own-write': 'lagging-follower',
  'back-in-time': 'lagging-follower',

  'quorum-overlap': 'overlap',
  'replicas-down': 'replicas-down',
  'quorum-levels': 'quorum-levels',
  'write-at-one': 'write-at-one',
  'quorum-linearizable': 'backInTime',
  'strong-consistency': 'backInTime',
  'double-spend': 'race',
  paxos: 'conditionalWrite',
  'failed-write': 'failed-write',
  'returning-replica': 'returning-replica',
  'catch-up': 'hintedHandoff',
  'sloppy-quorum': 'hints-count-towards-quorum',
  'power-loss': 'syncBeforeAck',

  conflict: 'laterWins',
  'offline-edits': 'laterWins',
  'clock-skew': 'raisedTimestamps',
  'logical-clocks': 'raisedTimestamps',
  'crdt-result': 'merged',
  timeout: 'timedOut',
  retry: 'retried',
} as const satisfies Readonly<Record<string, SceneId>>;

export type QuestionId = keyof typeof SCENE_BY_QUESTION;

export const QUESTION_IDS = Object.keys(SCENE_BY_QUESTION) as readonly QuestionId[];
