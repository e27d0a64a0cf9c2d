/**
 * Describes which faults and properties the test of a user's protocol covers. The page and the
 * command line both use these sentences.
 */
import { RAFT_PROPERTIES } from '../../engine/internal.ts';
import type { ChallengeCoverage } from '../model.ts';
import type { CodeMessages } from './text/en.ts';

/** The names of Raft's safety properties, as the Raft paper gives them. They are not translated. */
const PROPERTY_NAMES: Record<ChallengeCoverage['properties'][number], string> = {
  'election-safety': 'Election Safety',
  'leader-append-only': 'Leader Append-Only',
  'log-matching': 'Log Matching',
  'leader-completeness': 'Leader Completeness',
  'state-machine-safety': 'State Machine Safety',
};

/**
 * Describes the faults that a test injects. The sentence is built from the test's own rules, so
 * that it cannot disagree with the test.
 */
export function injectedFaultsText(
  { faults }: CodeMessages,
  { duplicates, stopped, crashes, oneCrash }: ChallengeCoverage['faults'],
): string {
  const stops = oneCrash ? faults.oneCrash : crashes ? faults.crashes : faults.pauses;
  const kinds = [faults.network, duplicates && faults.duplicates, stopped > 0 && stops];
  return faults.all({ faultText: kinds.filter(Boolean).join('; ') });
}

/**
 * Returns the sentences that tell the user what a passed test covered: how many runs it played, and
 * which properties it checked.
 */
export function coverageSentences(
  { test }: CodeMessages,
  total: number,
  { runs, properties, faults, excusedRuns, fixedOnly, calms }: ChallengeCoverage,
): string[] {
  const propertyNames =
    properties.length === RAFT_PROPERTIES.length
      ? test.allProperties
      : properties.map((property) => PROPERTY_NAMES[property]).join(', ');
  const linearizable = excusedRuns > 0 ? test.othersLinearizable : test.checkedLinearizable;
  return [
    test.covered({ fixedCount: total - runs, runCount: runs }),
    properties.length > 0 ? test.checkedProperties({ propertyNames }) : test.checkedAnswers,
    ...(excusedRuns > 0 ? [test.excused({ runCount: excusedRuns })] : []),
    ...(properties.length > 0 && faults.change ? [linearizable] : []),
    ...(calms ? [test.calms[calms.among]({ runCount: calms.runs })] : []),
    ...(fixedOnly ? [calms ? test.fixedDeadlines : test.fixedOnly[fixedOnly]] : []),
    test.notProof,
  ];
}
