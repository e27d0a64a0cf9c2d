/** Correct protocols pass the search: a small one every day, and ten times the real one in `npm run prove`. */
import { beforeAll, expect, test } from 'vitest';
import { CHALLENGES, searchForProtocolBugs, testChallenge } from '../../../../src/tools/model.ts';
import { RULES_BY_CHALLENGE } from '../../../../src/tools/model/challenge/rules.ts';
import { testAgainstRules as searchUnder } from '../../../../src/tools/model/challenge/search.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { CHAIN, PAXOS } from './correct-protocols.ts';
import { plainRaft, preVoteRaft } from './other-rafts.ts';
import { EXAMPLE_RAFT } from './planted-bugs.ts';
import { edited } from '../../../engine/protocol/custom/protocols.ts';
import { raftWith } from './raft-with-extension.ts';
import { oneIn, sample, sized } from '../../../tiers.ts';

beforeAll(loadSandbox);

const search = { effort: sized(0.015, 10) };
const timeout = 3_600_000;

// The course's Raft resets its commit index at a restart. The fixed runs have their own test.
test.each(
  sample(
    CHALLENGES.filter(({ solution }) => solution),
    ({ id }) => id === 'raft-election',
  ),
)('the solution of $id passes the search', { timeout }, ({ id, solution }) => {
  const result = [...testChallenge({ challenge: id, custom: { source: solution }, search })].at(-1);
  expect(result.kind).toBe('passed');
});

test.each([
  ['raft.js', EXAMPLE_RAFT],
  ['chain replication', CHAIN],
  ['single-decree Paxos', PAXOS],
])('%s passes the search with every kind of fault', { timeout }, (_, source) => {
  expect([...searchForProtocolBugs({ custom: { source }, search })].at(-1).kind).toBe('passed');
});

test.each(
  sample(
    [
      ['a plain Raft', 150, 300, plainRaft],
      ['a plain Raft', 2000, 4000, plainRaft],
      ['a Raft with PreVote and a no-op', 150, 300, preVoteRaft],
      ['a Raft with PreVote and a no-op', 2000, 4000, preVoteRaft],
      ['a Raft with only a no-op', 150, 300, raftWith('no-op')],
      ['a Raft with only PreVote', 2000, 4000, raftWith('pre-vote')],
    ],
    oneIn(3),
  ),
)(
  '%s, with timeouts of %i to %i ms, passes the last stage',
  { timeout },
  (_, least, most, raft) => {
    const { runs } = CHALLENGES.find(({ id }) => id === 'raft-commit');
    const result = [
      ...searchUnder(raft(least, most), RULES_BY_CHALLENGE['raft-commit'], sized(0, runs), {
        effort: sized(0.015, 5),
      }),
    ].at(-1);
    expect(result.counterexample?.kind ?? result.problem).toBeUndefined();
    expect(result.coverage.calms.runs).toBeGreaterThan(0);
  },
);

test.each([
  [
    'a chain that reads from any replica',
    edited(
      CHAIN,
      'node.send(0,',
      "if (request.kind === 'read') node.reply(request, node.get(request.key)); else node.send(0,",
    ),
  ],
  ['a Paxos that ignores accepted values', edited(PAXOS, 'attempt.best = accepted', '')],
])('%s does not, so those passes are not empty', (_, source) => {
  expect([...searchForProtocolBugs({ custom: { source } })].at(-1).kind).toBe('failed');
});
