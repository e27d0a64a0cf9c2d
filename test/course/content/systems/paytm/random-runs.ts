import * as fc from 'fast-check';
import { DATA_KINDS } from '../../../../../src/engine/datatypes/index.ts';
import type { DataKind } from '../../../../../src/engine/datatypes/record.ts';
import type { Intervention, Scenario, Simulation } from '../../../../../src/library.ts';
import { composeSimulation } from '../../../../../src/engine/simulation/compose.ts';
import { createKindLookupFactory } from '../../../../../src/engine/scenario/kinds.ts';
import { fullEngineParts } from '../../../../../src/engine/simulation/parts.ts';
import type { KeySettings, ServiceSettings } from '../../../../../src/engine/scenario/types.ts';
import '../../../../seeded.ts';
import { ms, resolved, runOf } from '../../../../engine/runs.ts';
import { clientAt, constant, scenarioFrom } from '../../../../engine/scenarios.ts';

export const CITIES = ['a', 'b', 'c'];
const CABLES = ['ab', 'bc', 'ac'];
export const BALANCE = 600;
/** The time at which clients stop paying and all faults are repaired. */
export const CALM = ms(7000);
const BATCH = ms(2000);

type Timeless<Each> = Each extends Intervention ? Omit<Each, 'at'> : never;
export type UntimedAction = Timeless<Intervention>;
export type Kinds = Readonly<Record<string, DataKind>>;

const city = fc.constantFrom(...CITIES);
const trouble: fc.Arbitrary<readonly [UntimedAction, UntimedAction]> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .subarray(CABLES, { minLength: 2 })
      .map((fibres): [UntimedAction, UntimedAction] => [
        { kind: 'cut', fibres },
        { kind: 'heal', fibres },
      ]),
  },
  {
    weight: 3,
    arbitrary: city.map((host): [UntimedAction, UntimedAction] => [
      { kind: 'crash', host },
      { kind: 'restart', host },
    ]),
  },
  {
    weight: 1,
    arbitrary: fc
      .shuffledSubarray(CITIES, { minLength: 2, maxLength: 2 })
      .map(([a, b]): [UntimedAction, UntimedAction] => [
        { kind: 'block', pairs: [[a!, b!]] },
        { kind: 'unblock', pairs: [[a!, b!]] },
      ]),
  },
);

/** A uniformly distributed integer; by default fast-check favours the ends of a range. */
const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));

const faultPlans = fc.record({
  seed: between(1, 1_000_000),
  loss: fc.constantFrom(0, 0.05, 0.3),
  transport: fc.constantFrom('tcp', 'datagram'),
  /** Journal sync latency in ms. */
  disk: fc.constantFrom(0, 5, 150),
  troubles: fc.array(fc.tuple(trouble, between(1, 5000), fc.constantFrom(20, 700, 3000, 6000)), {
    minLength: 1,
    maxLength: 5,
  }),
  switches: fc.array(between(1, 6000), { maxLength: 2 }),
});
export type FaultPlan = typeof faultPlans extends fc.Arbitrary<infer One> ? One : never;

/** The election timeouts exceed the slowest disk write that the random runs can have. */
const raft = { electionTimeoutMin: ms(400), electionTimeoutMax: ms(800), heartbeat: ms(100) };

type Services = Record<string, ServiceSettings>;

export const wallet = (keys: Omit<KeySettings, 'kind'>, mode: 'ap' | 'cp' = 'ap'): Services => ({
  wallet: {
    mode,
    switchable: true,
    hosts: CITIES,
    initial: { wallet: BALANCE },
    keys: { wallet: { kind: 'ledger', ...keys } },
    raft,
  },
});

/** Builds a one-account bank: an account service on three hosts, and a front end (such as a card terminal) per city. */
function bank(name: string, books: KeySettings, frontEnd: KeySettings, balance: number): Services {
  const key = `${name}:one`;
  const frontEnds = CITIES.map((host): [string, ServiceSettings] => [
    `${name}-${host}`,
    {
      mode: 'cp',
      hosts: [host],
      initial: { [key]: 0 },
      keys: { [key]: frontEnd },
      raft: { checkQuorum: false },
    },
  ]);
  const own = { hosts: CITIES, initial: { [key]: balance }, keys: { [key]: books }, raft };
  return { [name]: { mode: 'cp', ...own }, ...Object.fromEntries(frontEnds) };
}
export const cards = (balance = BALANCE, limit = 100): Services =>
  bank('cards', { kind: 'account' }, { kind: 'terminal', limit }, balance);
export const neft = (balance = BALANCE): Services =>
  bank('neft', { kind: 'clearing', every: BATCH }, { kind: 'orders' }, balance);

export function threeCityScenario(services: Services): Scenario {
  const asked = Object.entries(services).filter(([id]) => id !== 'cards' && id !== 'neft');
  return scenarioFrom({
    name: 'small',
    duration: ms(60_000),
    sites: CITIES.map((id, i) => ({ id, lon: 73 + i, lat: 19 + (i % 2) })),
    fibres: CABLES.map((id) => ({
      id,
      a: id[0]!,
      b: id[1]!,
      latency: { kind: 'uniform', min: ms(5), max: ms(40) },
    })),
    services,
    clients: asked.flatMap(([service, { hosts, initial }]) =>
      hosts.map((host) =>
        clientAt(host, {
          id: hosts.length > 1 ? `${service}-${host}` : service,
          service,
          deadline: ms(3000),
          key: Object.keys(initial)[0]!,
        }),
      ),
    ),
  });
}

export function started(scenario: Scenario, seed = 1, kinds: Kinds = {}): Simulation {
  const run = runOf({ scenario, seed });
  const parts = {
    ...fullEngineParts,
    kindsOf: createKindLookupFactory({ ...DATA_KINDS, ...kinds }),
  };
  return composeSimulation(run, resolved(run), parts, { measured: false });
}

/** Starts a run with the faults in `plan`. Every client keeps paying Rs 20 to 150 until the time `CALM`. */
export function startWithFaults(
  plan: FaultPlan,
  services: Services,
  kinds: Kinds = {},
): Simulation {
  const { seed, loss, transport, disk, troubles, switches } = plan;
  const base = threeCityScenario(services);
  const interventions = troubles.flatMap(([[breaks, mends], at, lasts]): Intervention[] => [
    { ...breaks, at: ms(at) },
    { ...mends, at: Math.min(CALM, ms(at + lasts)) },
  ]);
  const switched = (services['wallet'] ? switches : [])
    .toSorted((a, b) => a - b)
    .map((at, i): Intervention => {
      return { kind: 'switch', at: ms(at), service: 'wallet', mode: i === 0 ? 'cp' : 'ap' };
    });
  const dry = CABLES.map((id): Intervention => ({
    kind: 'set',
    at: CALM,
    path: `fibres.${id}.loss`,
    value: 0,
  }));
  const scenario: Scenario = {
    ...base,
    transport,
    fibres: base.fibres.map((fibre) => ({ ...fibre, loss })),
    hosts: base.hosts.map((host) => (disk > 0 ? { ...host, disk: constant(ms(disk)) } : host)),
    clients: base.clients.map((client) => {
      // Card clients wait longer between payments (in ms), because a card terminal takes 2 s to decide on one.
      const [gapMin, gapMax] = client.service.startsWith('cards') ? [1500, 2800] : [200, 1200];
      const times = { gapMin: ms(gapMin), gapMax: ms(gapMax), start: 0, end: CALM };
      const pays = { keys: [client.key!], readShare: 0, payMin: 20, payMax: 150 };
      return { ...client, workload: { kind: 'open-loop', ...times, ...pays } };
    }),
    timeline: [...interventions, ...switched, ...dry],
  };
  return started(scenario, seed, kinds);
}

/** Tries `numRuns` random fault plans. Returns the first that fails `holds`, as JSON, or null if all pass. */
export async function findFailingPlan(
  holds: (plan: FaultPlan) => boolean,
  numRuns: number,
): Promise<string | null> {
  const plan = (await fc.sample(faultPlans, { numRuns: numRuns })).find((one) => !holds(one));
  return plan ? JSON.stringify(plan) : null;
}

export function balancesOf(run: Simulation, service: string): number[] {
  const { services } = run.scenario;
  const index = Object.keys(services).indexOf(service);
  const [key] = Object.keys(services[service]!.initial);
  return run.replicas
    .filter((replica) => replica.service === index && replica.up)
    .map(({ slot }) => run.held(slot, key!)!.data!);
}

export const acknowledgedRupees = ({ history }: Simulation): number =>
  history.reduce((sum, { op, outcome }) => {
    const isPaid = op.f === 'update' && op.change.kind === 'pay' && outcome === 'ok';
    return sum + (isPaid ? op.change.amount : 0);
  }, 0);

/** Returns helpers that script interventions and payments on a run. Times are in ms. */
export function script(run: Simulation) {
  const act = (at: number, what: UntimedAction): void => run.replay({ ...what, at: ms(at) });
  const pay = (at: number, client: string, amount: number): void => {
    const key = run.scenario.clients.find(({ id }) => id === client)!.key!;
    act(at, {
      kind: 'invoke',
      client,
      request: { kind: 'change', key, change: { kind: 'pay', amount } },
    });
  };
  const answers = (at: number): string[] => {
    run.runUntil(ms(at));
    return run.manualOperations.map(({ outcome, why }) => why ?? outcome ?? 'open');
  };
  return { act, pay, answers };
}
export const A_OFF = ['ab', 'ac'];
