/** The run summary that stands in until a run has been simulated and measured. */
import {
  ALL_CLIENTS_LANE_ID,
  NO_COUNTS,
  WHOLE_RUN_WINDOW,
  ZERO_OUTCOME_COUNTS,
} from '../internal.ts';
import type { Scenario, SessionStatus } from '../internal.ts';
import { displayedDataOf, phoneKeyOf } from './focus.ts';
import { displayedServiceSettings, partitionSidesFor } from './groups.ts';
import type { Meters, RunSummary } from './types.ts';

const NOTHING_CHECKED = {
  verdict: 'unknown',
  checked: 0,
  undecided: 0,
  violations: 0,
  first: null,
} as const;
export const UNCHECKED_SESSION: SessionStatus = {
  'read-your-writes': NOTHING_CHECKED,
  'monotonic-reads': NOTHING_CHECKED,
  'monotonic-writes': NOTHING_CHECKED,
  'writes-follow-reads': NOTHING_CHECKED,
};
const NONE = { answered: 0, closed: 0 };
const NO_SAMPLE = { ...NONE, down: 0, p50: null };
const NO_RECENT = {
  ...NO_SAMPLE,
  waiting: 0,
  reads: NO_SAMPLE,
  writes: NO_SAMPLE,
  answers: { right: 0, agreed: 0, anomalous: 0 },
};
const NO_LANE = { ...NO_RECENT, id: ALL_CLIENTS_LANE_ID, sides: [] };
const NO_TIMES = { count: 0, p50: null, p90: null, p99: null, max: null };
const NO_OUTCOMES: RunSummary['outcomes'] = {
  ...ZERO_OUTCOME_COUNTS,
  window: WHOLE_RUN_WINDOW,
  verdict: 'noAnswers',
  availability: NONE,
  firstTry: null,
  sides: [],
  byPlace: [],
  latency: NO_TIMES,
  anomalySeries: [0],
  example: null,
};

function emptyMeters({ sites, hosts }: Scenario): Meters {
  const byPlace = sites.map(() => NONE);
  return {
    operations: { invoked: 0, ok: 0, declined: 0, failed: 0, unknown: 0 },
    byPlace,
    staleReads: 0,
    stale: { reads: 0, worstK: 0, worstT: 0, latest: [] },
    latency: { read: NO_TIMES, write: NO_TIMES },
    traffic: { sent: 0, serving: 0, answered: 0 },
    sessions: { violations: 0, latest: [] },
    divergence: { replicas: 0, keys: 0, differing: [] },
    hints: [],
    marks: new Uint8Array(),
    samples: { every: 1, list: [] },
    queueLengths: hosts.map(() => 0),
  };
}

/** Returns the summary of a run in which nothing has happened yet. */
export function initialSummary(scenario: Scenario): RunSummary {
  const focus = displayedDataOf(scenario);
  return {
    time: 0,
    snapshot: {
      people: [],
      countsPeople: false,
      counts: NO_COUNTS,
      past: { unansweredAt: null, wrongAnswers: null, lostWrites: 0 },
      replicas: [],
      sides: [],
      faults: [],
      cutOffClients: { strandedSites: [], unreachedHosts: [] },
      wallet: null,
    },
    prefixHash: 0,
    traceHash: '',
    operations: [],
    verdict: 'ok',
    violations: [],
    lostWrites: [],
    agree: true,
    convergedAt: null,
    stuckSince: null,
    formalAvailability: { total: NONE, sticky: NONE, majority: NONE },
    freshness: { fresh: 0, reads: 0 },
    epoch: { since: 0, switched: false, verdict: 'ok', violations: 0 },
    periods: [{ since: 0, until: null, sides: [], byPlace: [] }],
    outcomes: NO_OUTCOMES,
    wholeRun: NO_OUTCOMES,
    medians: { outcomes: { read: null, write: null }, wholeRun: { read: null, write: null } },
    series: [],
    live: {
      now: { ...NO_RECENT, window: null, lanes: [NO_LANE], byPlace: [], firstTry: 0 },
      judged: NO_OUTCOMES,
      erased: { count: 0, excess: null },
      lanes: [NO_LANE],
      bands: [],
    },
    faultyStretches: [],
    faultsChangedAt: 0,
    reads: { sides: {}, outcomes: NONE, wholeRun: NONE },
    breaksInvariant: false,
    promisesLinearizability: false,
    replicaCount: displayedServiceSettings(scenario).hosts.length,
    downHosts: [],
    stockSales: null,
    cutPositions: {},
    cutSince: null,
    switchedMode: null,
    faults: { blocked: [], held: [], fibres: {}, hosts: {}, moved: {} },
    displayValues: null,
    replicaHosts: displayedServiceSettings(scenario).hosts,
    groups: partitionSidesFor(scenario, [], displayedServiceSettings(scenario).mode),
    phones: scenario.clients.flatMap((client) => {
      const key = phoneKeyOf(scenario, focus, client);
      if (key === null) return [];
      const balance = scenario.services[client.service]?.initial[key] ?? null;
      const phone = { client: client.id, name: client.id, key, balance, displayValue: null };
      const status = {
        repliedAt: balance === null ? null : 0,
        lastOperation: null,
        staleFor: null,
      };
      return [{ ...phone, ...status, session: UNCHECKED_SESSION }];
    }),
    leader: null,
    meters: emptyMeters(scenario),
  };
}
