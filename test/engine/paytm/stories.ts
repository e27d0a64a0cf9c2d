/** Small drawn runs of the wallet, cards and NEFT: people pay while cables, machines and messages fail. */
import * as fc from 'fast-check';
import { KINDS } from '../../../src/engine/data/index.ts';
import type { Kind } from '../../../src/engine/data/record.ts';
import { ENGINE_REVISION } from '../../../src/engine/index.ts';
import type { Intervention, Run, Scenario, Simulation } from '../../../src/engine/index.ts';
import { composeSimulation } from '../../../src/engine/scenario/compose.ts';
import { kindsAmong } from '../../../src/engine/scenario/kinds.ts';
import { wholeParts } from '../../../src/engine/scenario/parts.ts';
import { resolveScenario } from '../../../src/engine/scenario/settings.ts';
import type { KeySettings, ServiceSettings } from '../../../src/engine/scenario/types.ts';
import '../../seeded.ts';
import { ms } from '../runs.ts';

export const IS_PROOF = process.env['PROVE'] !== undefined;
export const CITIES = ['a', 'b', 'c'];
const CABLES = ['ab', 'bc', 'ac'];
export const BALANCE = 600;
/** People stop paying, and all is repaired. */
export const CALM = ms(7000);
export const BATCH = ms(2000);

type Timeless<Each> = Each extends Intervention ? Omit<Each, 'at'> : never;
export type Act = Timeless<Intervention>;
export type Kinds = Readonly<Record<string, Kind>>;

const city = fc.constantFrom(...CITIES);
/** What goes wrong, and what puts it right. */
const trouble: fc.Arbitrary<readonly [Act, Act]> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.subarray(CABLES, { minLength: 2 }).map((fibres): [Act, Act] => [
      { kind: 'cut', fibres },
      { kind: 'heal', fibres },
    ]),
  },
  {
    weight: 3,
    arbitrary: city.map((host): [Act, Act] => [
      { kind: 'crash', host },
      { kind: 'restart', host },
    ]),
  },
  {
    weight: 1,
    arbitrary: fc
      .shuffledSubarray(CITIES, { minLength: 2, maxLength: 2 })
      .map(([a, b]): [Act, Act] => [
        { kind: 'block', pairs: [[a!, b!]] },
        { kind: 'unblock', pairs: [[a!, b!]] },
      ]),
  },
);

/** Evenly: fast-check prefers the ends of a range. */
const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));

export const stories = fc.record({
  seed: between(1, 1_000_000),
  loss: fc.constantFrom(0, 0.05, 0.3),
  transport: fc.constantFrom('tcp', 'datagram'),
  /** A sync of the journal, in ms. */
  disk: fc.constantFrom(0, 5, 150),
  troubles: fc.array(fc.tuple(trouble, between(1, 5000), fc.constantFrom(20, 700, 3000, 6000)), {
    minLength: 1,
    maxLength: 5,
  }),
  switches: fc.array(between(1, 6000), { maxLength: 2 }),
});
export type Story = typeof stories extends fc.Arbitrary<infer One> ? One : never;

/** Slower than the slowest disk. */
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

/** One account at a bank on all three machines, and a door to it in each city. */
function bank(name: string, books: KeySettings, door: KeySettings, balance: number): Services {
  const key = `${name}:one`;
  const doors = CITIES.map((host): [string, ServiceSettings] => [
    `${name}-${host}`,
    {
      mode: 'cp',
      hosts: [host],
      initial: { [key]: 0 },
      keys: { [key]: door },
      raft: { checkQuorum: false },
    },
  ]);
  const own = { hosts: CITIES, initial: { [key]: balance }, keys: { [key]: books }, raft };
  return { [name]: { mode: 'cp', ...own }, ...Object.fromEntries(doors) };
}
export const cards = (balance = BALANCE, limit = 100): Services =>
  bank('cards', { kind: 'account' }, { kind: 'terminal', limit }, balance);
export const neft = (balance = BALANCE): Services =>
  bank('neft', { kind: 'clearing', every: BATCH }, { kind: 'orders' }, balance);

/** Somebody at each machine of each service that people ask, named after both; nobody pays yet. */
export function stageOf(services: Services): Scenario {
  const asked = Object.entries(services).filter(([id]) => id !== 'cards' && id !== 'neft');
  return {
    version: 1,
    name: 'small',
    duration: ms(60_000),
    detectionDelay: ms(200),
    sites: CITIES.map((id, i) => ({ id, lon: 73 + i, lat: 19 + (i % 2) })),
    fibres: CABLES.map((id) => ({
      id,
      a: id[0]!,
      b: id[1]!,
      latency: { kind: 'uniform', min: ms(5), max: ms(40) },
    })),
    hosts: CITIES.map((id) => ({ id, site: id })),
    services,
    clients: asked.flatMap(([service, { hosts, initial }]) =>
      hosts.map((host) => ({
        id: hosts.length > 1 ? `${service}-${host}` : service,
        site: host,
        service,
        host,
        access: { kind: 'constant', micros: ms(1) },
        deadline: ms(3000),
        key: Object.keys(initial)[0]!,
      })),
    ),
    cuts: [],
    timeline: [],
  };
}

export function started(scenario: Scenario, seed = 1, kinds: Kinds = {}): Simulation {
  const run: Run = {
    scenario,
    settings: [],
    seed,
    interventions: [],
    engineRevision: ENGINE_REVISION,
  };
  const resolved = resolveScenario(run);
  if (!resolved.ok) throw new Error(JSON.stringify(resolved.problem));
  const parts = { ...wholeParts, kindsOf: kindsAmong({ ...KINDS, ...kinds }) };
  return composeSimulation(run, resolved.value, parts, { measured: false });
}

/** Everybody pays Rs 20 to 150 until it is calm, through all that the story says. */
export function told(story: Story, services: Services, kinds: Kinds = {}): Simulation {
  const { seed, loss, transport, disk, troubles, switches } = story;
  const stage = stageOf(services);
  const acts = troubles.flatMap(([[breaks, mends], at, lasts]): Intervention[] => [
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
    ...stage,
    transport,
    fibres: stage.fibres.map((fibre) => ({ ...fibre, loss })),
    hosts: stage.hosts.map((host) =>
      disk > 0 ? { ...host, disk: { kind: 'constant', micros: ms(disk) } } : host,
    ),
    clients: stage.clients.map((client) => {
      // A terminal takes 2 s to make up its mind.
      const [gapMin, gapMax] = client.service.startsWith('cards') ? [1500, 2800] : [200, 1200];
      const times = { gapMin: ms(gapMin), gapMax: ms(gapMax), start: 0, end: CALM };
      const pays = { keys: [client.key!], readShare: 0, payMin: 20, payMax: 150 };
      return { ...client, workload: { kind: 'open-loop', ...times, ...pays } };
    }),
    timeline: [...acts, ...switched, ...dry],
  };
  return started(scenario, seed, kinds);
}

/** A story in which something does not hold, as JSON, if one is found among so many. What throws is no finding. */
export function breaking(holds: (story: Story) => boolean, numRuns: number): string | null {
  const story = fc.sample(stories, numRuns).find((one) => !holds(one));
  return story ? JSON.stringify(story) : null;
}

/** What each copy of a service that is up says of its one key. */
export function balancesOf(run: Simulation, service: string): number[] {
  const { services } = run.scenario;
  const [index, [key]] = [
    Object.keys(services).indexOf(service),
    Object.keys(services[service]!.initial),
  ];
  return run.replicas
    .filter((replica) => replica.service === index && replica.up)
    .map(({ slot }) => run.held(slot, key!)!.data!);
}

/** Rupees of which people were told that they are paid. */
export const toldPaid = ({ history }: Simulation): number =>
  history.reduce((sum, { op, outcome }) => {
    const isPaid = op.f === 'update' && op.change.kind === 'pay' && outcome === 'ok';
    return sum + (isPaid ? op.change.amount : 0);
  }, 0);

/** By hand, at so many ms. */
export function script(run: Simulation) {
  const act = (at: number, what: Act): void => run.replay({ ...what, at: ms(at) });
  const pay = (at: number, client: string, amount: number): void => {
    const key = run.scenario.clients.find(({ id }) => id === client)!.key!;
    act(at, {
      kind: 'invoke',
      client,
      act: { kind: 'change', key, change: { kind: 'pay', amount } },
    });
  };
  /** What each was told by then. */
  const answers = (at: number): string[] => {
    run.runUntil(ms(at));
    return run.hands.map(({ outcome, why }) => why ?? outcome ?? 'open');
  };
  return { act, pay, answers };
}
export const A_OFF = ['ab', 'ac'];
