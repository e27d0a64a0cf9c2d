import { expect, test } from 'vitest';
import { RaftSafetyChecker } from '../../../../src/engine/measure/raft-safety.ts';

/** A replica, its role and term, its log as `1a 2b` (term, then request), and its commit index. */
type State = [replica: number, role: string, term: number, log?: string, commitIndex?: number];

function violationsIn(states: State[]) {
  const safety = new RaftSafetyChecker(3);
  states.forEach(([replica, role, term, text = '', commitIndex = 0], at) => {
    const log = (text.match(/\S+/g) ?? []).map((entry) => ({
      term: parseInt(entry),
      request: entry.charCodeAt(entry.length - 1),
    }));
    safety.observe(replica, at, { role, term, log, commitIndex });
  });
  return safety.violations.map(({ property, index, witnesses }) => [
    property,
    index,
    ...witnesses.map(({ replica }) => replica),
  ]);
}

const L = 'leader';
const F = 'follower';

// prettier-ignore
test.each<[string, State[], unknown[]]>([
  ['two leaders of one term, even one after the other', [[0, L, 1], [0, F, 2], [1, L, 1]], ['election-safety', 0, 0, 1]],
  ['a leader that removes an entry', [[0, L, 1, '1a 1b'], [0, L, 1, '1a']], ['leader-append-only', 2, 0, 0]],
  ['a leader that replaces an entry', [[0, L, 2, '1a'], [0, L, 2, '2b']], ['leader-append-only', 1, 0, 0]],
  ['two requests with one index and term', [[0, F, 1, '1a'], [1, F, 1, '1b']], ['log-matching', 1, 0, 1]],
  ['one entry after different ones', [[0, F, 3, '1a 3c'], [1, F, 3, '2b 3c']], ['log-matching', 2, 0, 1]],
  ['a new leader without a committed entry', [[0, L, 1, '1a', 1], [1, L, 2]], ['leader-completeness', 1, 0, 1]],
  ['a commit of what a later leader lacks', [[1, L, 2], [0, L, 1, '1a', 1]], ['leader-completeness', 1, 0, 1]],
  ['the loss of an entry whose commit a restart has forgotten', [[0, L, 1, '1a', 1], [0, F, 1, '1a'], [1, L, 2]], ['leader-completeness', 1, 0, 1]],
  ['different entries committed at one index', [[0, F, 2, '1a', 1], [1, F, 2, '2b', 1]], ['state-machine-safety', 1, 0, 1]],
  ['a committed entry that is overwritten', [[0, F, 2, '1a', 1], [0, F, 2, '2b', 1]], ['state-machine-safety', 1, 0, 0]],
])('rejects %s', (_, states, violation) => {
  expect(violationsIn(states)).toEqual([violation]);
});

// prettier-ignore
test.each<[string, State[]]>([
  ['leaders of different terms at once', [[0, L, 1, '1a'], [1, L, 2, '2b']]],
  ['a follower that replaces an uncommitted entry', [[0, L, 1, '1a'], [0, F, 2, '2b']]],
  ['a commit index that a restart resets', [[0, F, 1, '1a', 1], [0, F, 1, '1a'], [0, F, 1, '1a', 1]]],
  ['a leader of an earlier term, elected late', [[0, L, 3, '3a', 1], [1, L, 2]]],
  ['a leader without an entry that is committed only in a later term', [[0, L, 1, '1a'], [1, L, 2], [0, L, 3, '1a 3b', 2]]],
])('accepts %s', (_, states) => {
  expect(violationsIn(states)).toEqual([]);
});
