/** Extracts what has happened so far in the guided intro's run, so that the narration matches it. */
import type { OperationRecord, Scenario } from '../../../engine/index.ts';
import type { RunSummary } from '../../../worker/shared/slice-types.ts';
import type { OperationFact, OpeningFacts } from '../../../app/state/state.ts';

/** Which half of the guided intro is playing: the run in the first mode, or its replay in the second. */
export type OpeningPart = 'first-rule' | 'other-rule';

export const NO_FACTS: OpeningFacts = {
  leader: null,
  leaderGroup: null,
  cut: null,
  first: null,
  check: null,
  asha: null,
  ravi: null,
  oneStory: true,
  ashaAgain: null,
  raviAgain: null,
  contradiction: null,
  settled: null,
  lost: null,
};

function reportedBalance(record: OperationRecord): number | null {
  if (record.outcome === 'ok' && record.op.f !== 'read') return record.data ?? null;
  if (record.outcome === 'ok' || record.outcome === 'declined') return record.seen?.data ?? null;
  return null;
}

function operationFact(
  scenario: Scenario,
  record: OperationRecord | undefined,
): OperationFact | null {
  const client = record && scenario.clients[record.client];
  if (!record || !client) return null;
  const { op } = record;
  return {
    client: client.id,
    amount: op.f === 'update' && op.change.kind === 'pay' ? op.change.amount : 0,
    outcome: record.outcome,
    why: record.why ?? null,
    left: reportedBalance(record),
    host: client.host,
    gathered: record.reply?.gathered ?? null,
  };
}

function manualOperations(
  scenario: Scenario,
  slice: RunSummary,
  client: string,
): OperationRecord[] {
  const index = scenario.clients.findIndex(({ id }) => id === client);
  return slice.operations.filter((record) => record.byHand && record.client === index);
}

function groupOf(slice: RunSummary, host: string | null): string | null {
  if (host === null || slice.groups.length < 2) return null;
  return slice.groups.find((group) => group.hosts.includes(host))?.name ?? null;
}

/** Id of the scenario's predefined partition whose links are exactly those cut now, or null. */
function namedCut(scenario: Scenario, slice: RunSummary): string | null {
  const cut = Object.keys(slice.cuts).sort().join();
  return scenario.cuts.find(({ fibres }) => [...fibres].sort().join() === cut)?.id ?? null;
}

/** The value that all replicas show on the map, or null if they differ. */
export function commonValue(signs: readonly (number | null)[]): number | null {
  const first = signs[0];
  if (first === undefined || first === null) return null;
  return signs.every((value) => value === first) ? first : null;
}

/**
 * Updates the facts that the guided intro narrates, such as who the leader is. `signs` holds the value displayed for
 * each replica.
 */
export function updateOpeningFacts(
  facts: OpeningFacts,
  part: OpeningPart,
  scenario: Scenario,
  slice: RunSummary,
  signs: readonly (number | null)[],
): OpeningFacts {
  const asha = manualOperations(scenario, slice, 'asha');
  const ravi = manualOperations(scenario, slice, 'ravi');
  const fact = (record: OperationRecord | undefined): OperationFact | null =>
    operationFact(scenario, record);
  if (part === 'first-rule') {
    const leader = facts.check?.outcome ? facts.leader : slice.leader;
    return {
      ...facts,
      leader,
      leaderGroup: groupOf(slice, leader) ?? facts.leaderGroup,
      cut: namedCut(scenario, slice) ?? facts.cut,
      first: fact(asha[0]),
      check: fact(ravi[0]),
      asha: fact(asha[1]),
      ravi: fact(ravi[1]),
      oneStory: slice.verdict === 'ok',
    };
  }
  const contradiction = slice.violations[0] ?? null;
  const lost = slice.lostWrites[0];
  const lostRecord = lost && slice.operations.find(({ id }) => id === lost.version);
  return {
    ...facts,
    ashaAgain: fact(asha[1]),
    raviAgain: fact(ravi[1]),
    contradiction,
    settled: slice.agree && slice.groups.length < 2 ? commonValue(signs) : null,
    lost: fact(lostRecord),
  };
}
