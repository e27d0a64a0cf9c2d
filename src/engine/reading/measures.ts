/**
 * Implements every measure, which is a function that takes one number from a simulation, together
 * with the operations behind that number. The measures and their parameters are described in
 * docs/system-fields.md. Times are reported in milliseconds, and a value of null means that there
 * is nothing to measure.
 */

import { sum } from 'd3-array';
import { DATA_KINDS } from '../datatypes/index.ts';
import { freshnessTimeOf } from '../history/as-of.ts';
import type { OperationRecord } from '../history/history.ts';
import { isAnswered } from '../history/history.ts';
import { replicasOnSurvivingBranch } from '../measure/branches.ts';
import { nearestRankQuantile } from '../measure/latency.ts';
import { stalenessByRead } from '../measure/read-back.ts';
import type { Micros } from '../model.ts';
import { isRegisterKey } from '../scenario/key-operations.ts';
import { paymentAmountOf, reconcileAccounts, totalRupeesOf } from '../money/reconciliation.ts';
import { convergedContent, accountBooksOf } from '../money/balances.ts';
import { evaluateInvariants } from '../run/invariants.ts';
import { createKindLookupFactory } from '../scenario/kinds.ts';
import { moneyTotalsOf } from '../money/money.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { countBlocks } from './blocks.ts';
import { amountDebitedByClient } from './debits.ts';
import { FAILOVER_MEASURES } from './failover.ts';
import { totalPartitionedTime } from './minority.ts';
import {
  policyChangesByReplica,
  countOscillations,
  countPolicyVerdicts,
  deliberatePolicyChanges,
} from './policy-verdicts.ts';
import { displayedValueAt, runningReplicas, partitionSidesOfSimulation } from './replica-view.ts';
import { READ_VALUE_MEASURES } from './read-values.ts';
import { requestClassifierFor } from './results.ts';
import type { RequestResult } from './results.ts';
import {
  selectKeysWithReplicas,
  latencyOf,
  matchesNamePattern,
  selectOperations,
} from './select.ts';
import type { DiscrepancyFilter, OperationFilter, KeyFilter, MeasureName } from './types.ts';
import type { MeasureParameters, ReplicaFilter, ReadingResult } from './types.ts';
import { FLOW_MEASURES } from './flow-measures.ts';
import {
  selectOperationsWithIds,
  toCountResult,
  selectFinishedOperations,
  longestTimeResult,
  msSince,
  toReadingResult,
} from './measure-helpers.ts';
import type { MeasureFunctions, Operations } from './measure-helpers.ts';

const kindsOf = createKindLookupFactory(DATA_KINDS);

/**
 * Returns the stale reads of registers, and a function `by` that says how long a read's value had
 * been out of date.
 */
function stale(run: Simulation, filter: OperationFilter) {
  const { measurer } = run.requests;
  const reads = selectOperations(run, filter).filter(({ id }) => measurer.staleness(id));
  return { reads, by: ({ id }: OperationRecord): Micros => measurer.staleness(id)!.t };
}

/**
 * Wraps a measure of consistency violations. The wrapped measure returns null if no checker covers
 * any of the selected requests, for example because they all use CRDTs. A count of 0 would wrongly
 * suggest that the requests were checked.
 */
const ifChecked =
  (measure: (run: Simulation, filter: OperationFilter) => ReadingResult) =>
  (run: Simulation, filter: OperationFilter) => {
    const all = selectOperations(run, filter);
    const isChecked = all.some(({ service, op }) =>
      isRegisterKey(run.scenario.services[service]!, op.key),
    );
    return isChecked || all.length === 0 ? measure(run, filter) : toReadingResult(null);
  };

const ageOf = (read: OperationRecord): Micros => read.invokedAt - (freshnessTimeOf(read) ?? NaN);

function lostWrites(run: Simulation, filter: MeasureParameters['lostWrites']): Operations {
  const lost = run.requests.lostWrites.filter(({ cause }) =>
    matchesNamePattern(filter.cause, cause),
  );
  return selectOperationsWithIds(
    run,
    filter,
    lost.map(({ version }) => version),
  );
}

function withResult(run: Simulation, all: Operations, wanted: RequestResult): Operations {
  const { resultOf } = requestClassifierFor(run);
  return all.filter((record) => resultOf(record) === wanted);
}

const contents = (run: Simulation, filter: ReplicaFilter) =>
  selectKeysWithReplicas(run, filter).flatMap(({ service, key, replicas }) =>
    replicas.map(({ slot }) => {
      const held = run.held(slot, key);
      return { data: held?.data, shown: held && run.show(service, key, held) };
    }),
  );

/**
 * Returns the value that each selected key would converge to. Returns null if no key is selected,
 * or if any key has no running replica.
 */
export function convergedValuesOf(run: Simulation, filter: ReplicaFilter) {
  const keys = selectKeysWithReplicas(run, filter);
  if (keys.length === 0 || keys.some(({ replicas }) => replicas.length === 0)) return null;
  return keys.map(({ service, key, replicas }) => {
    const versions = replicasOnSurvivingBranch(replicas).flatMap(({ protocol, state }) =>
      protocol.versions(state!).filter((version) => version.key === key),
    );
    const kind = kindsOf(run.scenario.services[service]!)(key);
    return {
      service,
      key,
      value: convergedContent(versions, kind, run.initialContent(service, key)).data ?? 0,
    };
  });
}

/**
 * Translates the names of payment discrepancies, such as `overdraft`, from those used in filters to
 * those that `reconcileAccounts` reports.
 */
export const CONFLICT_KIND_BY_DISCREPANCY = {
  overdraft: 'below-zero',
  lost: 'forgotten',
  declined: 'declined',
  unposted: 'waiting',
  unacknowledged: 'untold',
  late: 'late',
} as const;

const accounts = (run: Simulation, { service, key }: KeyFilter) =>
  accountBooksOf(run).filter(
    (book) => matchesNamePattern(service, book.homeService) && matchesNamePattern(key, book.key),
  );

export function findDiscrepancies(
  run: Simulation,
  { kind, above = -Infinity, ...keys }: DiscrepancyFilter,
) {
  const found = reconcileAccounts(run, accounts(run, keys)).conflicts.filter(
    (conflict) =>
      (!kind || conflict.kind === CONFLICT_KIND_BY_DISCREPANCY[kind]) && conflict.rupees > above,
  );
  return { found, operations: found.flatMap(({ payments }) => payments.map(({ id }) => id)) };
}

function posted(run: Simulation, filter: OperationFilter): Operations {
  const taken = accountBooksOf(run).flatMap(({ postings }) =>
    [...postings].flatMap(([id, { status }]) => (status === 'taken' ? [id] : [])),
  );
  return selectOperationsWithIds(run, filter, taken);
}

/** The measures that work only if the simulation was created with the `measured` option. */
export const MEASURES_NEEDING_OBSERVERS: readonly MeasureName[] = [
  'violations',
  'staleReads',
  'staleness',
  'lostWrites',
  'atRisk',
  'erased',
  'recoveryPoint',
  'splitBrainTime',
  'violatingAnswers',
  'lostMerges',
  'readable',
  'displayed',
  'missedWrites',
  'breaches',
  'convergenceTime',
  'waiting',
];

/** The function that computes each measure. */
export const MEASURES: MeasureFunctions = {
  ...FAILOVER_MEASURES,
  requests: (run, filter) => toCountResult(selectFinishedOperations(run, filter)),
  ok: (run, filter) =>
    toCountResult(selectFinishedOperations(run, filter).filter(({ outcome }) => outcome === 'ok')),
  unanswered: (run, filter) =>
    toCountResult(selectFinishedOperations(run, filter).filter((record) => !isAnswered(record))),
  availability(run, filter) {
    const all = selectFinishedOperations(run, filter);
    const yes = all.filter(isAnswered);
    return toReadingResult(all.length === 0 ? null : yes.length / all.length, yes);
  },
  amount(run, filter) {
    const payments = selectFinishedOperations(run, filter).filter(
      (record) => paymentAmountOf(record) !== 0,
    );
    return toReadingResult(sum(payments.map(paymentAmountOf)), payments);
  },
  keys(run, filter) {
    const all = selectOperations(run, filter);
    return toReadingResult(new Set(all.map(({ service, op }) => `${service}/${op.key}`)).size, all);
  },
  latency(run, filter) {
    const ok = selectFinishedOperations(run, filter).filter(({ outcome }) => outcome === 'ok');
    const time = nearestRankQuantile(
      Float64Array.from(ok, latencyOf).sort(),
      filter.percentile / 100,
    );
    return longestTimeResult(
      ok.filter((record) => latencyOf(record) === time),
      latencyOf,
    );
  },
  age: (run, filter) =>
    longestTimeResult(
      selectFinishedOperations(run, filter).filter(
        (record) => freshnessTimeOf(record) !== undefined,
      ),
      ageOf,
    ),

  staleReads: ifChecked((run, filter) => toCountResult(stale(run, filter).reads)),
  staleness: ifChecked((run, filter) => {
    const { reads, by } = stale(run, filter);
    return reads.length === 0 ? toReadingResult(0) : longestTimeResult(reads, by);
  }),
  ageViolations(run, filter) {
    // A reply may state the age of its data, which promises that the read missed no write confirmed
    // longer ago than that. So count a read only if it missed a newer write (`k > 0`) and was out
    // of date (`t`) for longer than the stated age. Merely lacking a concurrent payment is not a
    // violation.
    const behind = stalenessByRead(run.history);
    const isOlder = (read: OperationRecord): boolean => {
      const { k = 0, t = 0 } = behind.get(read.id) ?? {};
      const isChecked = isRegisterKey(run.scenario.services[read.service]!, read.op.key);
      return isChecked && k > 0 && t > ageOf(read);
    };
    return toCountResult(selectOperations(run, filter).filter(isOlder));
  },
  violations: ifChecked((run, filter) => {
    const selected = new Set(selectOperations(run, filter).map(({ id }) => id));
    const all = run.measures().violations.map(({ blame }) => blame);
    const operations = all.filter((id) => selected.has(id));
    return { value: operations.length, operations };
  }),
  regressions(run, filter) {
    const highest = new Map<string, number>();
    const lower = selectFinishedOperations(run, filter).filter(
      ({ client, service, op, outcome, seen }) => {
        if (op.f !== 'read' || outcome !== 'ok' || typeof seen?.data !== 'number') return false;
        const name = `${client} ${service}/${op.key}`;
        const before = highest.get(name) ?? -Infinity;
        highest.set(name, Math.max(before, seen.data));
        return seen.data < before;
      },
    );
    return toCountResult(lower);
  },
  ...READ_VALUE_MEASURES,
  lostWrites: (run, filter) => toCountResult(lostWrites(run, filter)),
  atRisk: (run, filter) =>
    toCountResult(withResult(run, selectFinishedOperations(run, filter), 'atRisk')),
  erased: (run, filter) => toCountResult(withResult(run, lostWrites(run, filter), 'lost')),
  violatingAnswers(run, filter) {
    const { violations } = run.measures();
    const ids = violations.flatMap((violation) =>
      violation.kind === 'fork' ? violation.versions : [violation.blame],
    );
    return toCountResult(selectOperationsWithIds(run, filter, ids));
  },
  lostMerges: (run, { service }) =>
    toReadingResult(run.measures({ service, has: () => true }).lost ?? 0),

  open: (run, filter) =>
    toCountResult(selectOperations(run, filter).filter(({ outcome }) => !outcome)),
  sites(run, filter) {
    const all = selectOperations(run, filter);
    return toReadingResult(new Set(all.map(({ place }) => place)).size, all);
  },
  lastRead(run, filter) {
    const last = selectOperations(run, { ...filter, operation: 'read' }).slice(-1);
    return toReadingResult(last[0]?.seen?.data ?? null, last);
  },
  lastLatency(run, filter) {
    const last = selectOperations(run, filter).at(-1);
    return longestTimeResult(last?.outcome ? [last] : [], latencyOf);
  },

  displayed: (run, at) => toReadingResult(displayedValueAt(run, at, at.host)?.data ?? null),
  missedWrites(run, { service, key, host }) {
    const shown = displayedValueAt(run, { service, key }, host);
    const writes = selectOperations(run, { service, key, operation: 'write' });
    if (!shown) return toReadingResult(null);
    return toCountResult(writes.slice(writes.findIndex(({ id }) => id === shown.id) + 1));
  },
  debited: (run, account) => toReadingResult(amountDebitedByClient(run, account)),
  readable(run, { service, key }) {
    const running = runningReplicas(run, service);
    const statuses = running.length > 0 ? run.readStatuses(service, key) : [];
    return toReadingResult(running.filter(({ replica }) => statuses[replica.slot]).length);
  },
  blocks: (run, { service, forked }) => toReadingResult(countBlocks(run, service, forked)),
  largestSide(run, { service }) {
    const running = runningReplicas(run, service).map(({ host }) => host);
    const sides = partitionSidesOfSimulation(run).map(({ hosts }) =>
      hosts.filter((id) => running.includes(id)),
    );
    return toReadingResult(Math.max(...sides.map(({ length }) => length)));
  },

  ...FLOW_MEASURES,

  stored(run, filter) {
    const keys = convergedValuesOf(run, filter);
    return toReadingResult(keys && sum(keys.map(({ value }) => value)));
  },
  siblings(run, filter) {
    const counts = contents(run, filter).map(({ shown }) =>
      shown?.as === 'versions' ? shown.items.length : 1,
    );
    return toReadingResult(counts.length === 0 ? null : counts.reduce((a, b) => Math.max(a, b)));
  },
  replicas(run, { holding, containing = [], ...filter }) {
    const alike = contents(run, filter).filter(({ data, shown }) => {
      const text = shown?.items.join('\n');
      if (!containing.every((part) => text?.includes(part))) return false;
      return typeof holding === 'object' ? text === holding.join('\n') : (holding ?? data) === data;
    });
    return toReadingResult(alike.length);
  },

  posted: (run, filter) => toCountResult(posted(run, filter)),
  repeatedDebits(run, filter) {
    const debitedOnce = new Set<number>();
    const repeated = posted(run, filter).filter(({ id }) => {
      const request = run.firstTry(id) ?? id;
      return debitedOnce.has(request) || !debitedOnce.add(request);
    });
    return toCountResult(repeated);
  },
  waiting(run, { service }) {
    if (service === undefined) return toReadingResult(run.congestion.waiting);
    const isSelected = run.scenario.clients.map((client) =>
      matchesNamePattern(service, client.service),
    );
    return toReadingResult(run.requests.queued.filter(({ client }) => isSelected[client]).length);
  },
  discrepancies(run, filter) {
    const { found, operations } = findDiscrepancies(run, filter);
    return { value: found.length, operations };
  },
  discrepancyAmount(run, filter) {
    const { found, operations } = findDiscrepancies(run, filter);
    return { value: totalRupeesOf(found), operations };
  },
  covered: (run, filter) => toReadingResult(reconcileAccounts(run, accounts(run, filter)).covered),
  postingDelay(run, filter) {
    const { found, operations } = findDiscrepancies(run, { ...filter, kind: 'late' });
    const delays = found.map(({ paidAt, payments }) => (paidAt! - payments[0]!.at) / 1000);
    return {
      value: found.length === 0 ? null : delays.reduce((a, b) => Math.max(a, b)),
      operations,
    };
  },
  moneyCreated: (run) => toReadingResult(moneyTotalsOf(run)?.made ?? null),
  moneyInTransit: (run) => toReadingResult(moneyTotalsOf(run)?.onTheWay ?? null),
  cancelledCreditSpent(run) {
    const money = moneyTotalsOf(run);
    return toReadingResult(money && sum(money.spentCredits.map(({ rupees }) => rupees)));
  },
  breaches(run, { invariant }) {
    const found = evaluateInvariants(run, run.measures(), null).find(
      ({ name }) => name === invariant,
    );
    return toReadingResult(found?.breaches ?? null);
  },

  policyChanges: (run, filter) =>
    toReadingResult(
      sum(
        policyChangesByReplica(run, filter).map(
          ({ changes }) => deliberatePolicyChanges(changes).length,
        ),
      ),
    ),
  policyOscillations: (run, filter) =>
    toReadingResult(
      sum(policyChangesByReplica(run, filter).map(({ changes }) => countOscillations(changes))),
    ),
  policyVerdicts: (companion, given, own) =>
    toReadingResult(countPolicyVerdicts(own, companion, given)),

  convergenceTime: (run, { since }) =>
    toReadingResult(msSince(run, since, run.measures().convergedAt)),
  partitionTime: (run) => toReadingResult(totalPartitionedTime(run) / 1000),
  elapsed: (run, { since }) => toReadingResult(msSince(run, since, run.now)),
};
