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
  summary: RunSummary,
  client: string,
): OperationRecord[] {
  const index = scenario.clients.findIndex(({ id }) => id === client);
  return summary.operations.filter((record) => record.byHand && record.client === index);
}

function groupOf(summary: RunSummary, host: string | null): string | null {
  if (host === null || summary.groups.length < 2) return null;
  return summary.groups.find((group) => group.hosts.includes(host))?.name ?? null;
}

/** Id of the scenario's predefined partition whose links are exactly those cut now, or null. */
function namedCut(scenario: Scenario, summary: RunSummary): string | null {
  const cut = Object.keys(summary.cutPositions).sort().join();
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
  summary: RunSummary,
  signs: readonly (number | null)[],
): OpeningFacts {
  const asha = manualOperations(scenario, summary, 'asha');
  const ravi = manualOperations(scenario, summary, 'ravi');
  const fact = (record: OperationRecord | undefined): OperationFact | null =>
    operationFact(scenario, record);
  if (part === 'first-rule') {
    const leader = facts.check?.outcome ? facts.leader : summary.leader;
    return {
      ...facts,
      leader,
      leaderGroup: groupOf(summary, leader) ?? facts.leaderGroup,
      cut: namedCut(scenario, summary) ?? facts.cut,
      first: fact(asha[0]),
      check: fact(ravi[0]),
      asha: fact(asha[1]),
      ravi: fact(ravi[1]),
      oneStory: summary.verdict === 'ok',
    };
  }
  const contradiction = summary.violations[0] ?? null;
  const lost = summary.lostWrites[0];
  const lostRecord = lost && summary.operations.find(({ id }) => id === lost.version);
  return {
    ...facts,
    ashaAgain: fact(asha[1]),
    raviAgain: fact(ravi[1]),
    contradiction,
    settled: summary.agree && summary.groups.length < 2 ? commonValue(signs) : null,
    lost: fact(lostRecord),
  };
}
