/**
 * Tracks which of Raft's safety properties the runs of a test really exercised, so that a pass
 * lists only those properties.
 */
import { raftFailureOf } from './play.ts';
import type {
  RaftProperty,
  RaftSafetyChecker,
  RaftPropertySubject,
} from '../../../engine/measure/raft-safety.ts';

/**
 * The subjects of each property: what a run must contain to put the property to the test. For
 * example, election safety needs a `leader`, because it holds trivially if none is ever elected.
 */
const SUBJECTS_OF: Record<RaftProperty, readonly RaftPropertySubject[]> = {
  'election-safety': ['leader'],
  'leader-append-only': ['leader', 'entry'],
  'log-matching': ['entry'],
  'leader-completeness': ['leader', 'commit'],
  'state-machine-safety': ['commit'],
};

/** Tracks which Raft safety properties the runs of a search have exercised. */
export class PropertyCoverage {
  /**
   * The number of runs that ended early because they violated a Raft property that this challenge
   * does not require.
   */
  excusedRuns = 0;
  private readonly seen = new Set<RaftPropertySubject>();
  private readonly properties: readonly RaftProperty[];

  constructor(properties: readonly RaftProperty[]) {
    this.properties = properties;
  }

  readonly addRun = (safety: RaftSafetyChecker): void => {
    for (const subject of safety.subjects()) this.seen.add(subject);
    if (safety.violations.length > 0 && !raftFailureOf(safety, this.properties)) this.excusedRuns++;
  };

  isTested(property: RaftProperty): boolean {
    return SUBJECTS_OF[property].every((subject) => this.seen.has(subject));
  }
}
