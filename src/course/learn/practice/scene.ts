/** What a question draws: Mumbai's five replicas, their sides, the mode, and where Asha and Ravi are. */
import { ENGINE_REVISION, mumbai, sidesOf, majorityOf } from '../../../engine/internal.ts';
import type {
  Intervention,
  KeySettings,
  Micros,
  Run,
  SeededRandom,
} from '../../../engine/internal.ts';

export const PEOPLE = ['asha', 'ravi'] as const;
export type Person = (typeof PEOPLE)[number];

export const HOSTS = mumbai.hosts.map(({ id }) => id);
export const MAJORITY = majorityOf(HOSTS.length);

export type Setting =
  | { readonly mode: 'cp' | 'ap' }
  | { readonly mode: 'tunable'; readonly read: number; readonly write: number };

export interface Layout {
  readonly cut: readonly string[];
  readonly sides: readonly (readonly string[])[];
  readonly hostOf: Readonly<Record<Person, string>>;
}

export type Act =
  | { readonly kind: 'read'; readonly by: Person }
  | {
      readonly kind: 'pay' | 'add';
      readonly by: Person;
      readonly amount: number;
      /** Sent at the same instant as the request before it. */
      readonly isConcurrent?: boolean;
    };

export interface Scene {
  readonly setting: Setting;
  readonly layout: Layout;
  readonly initial: number;
  /** Without it, the value is a wallet's balance. */
  readonly data?: KeySettings & { readonly unit: 'likes' | 'seats' };
  readonly crashed?: readonly string[];
  readonly fastClock?: string;
  /** Set if the question is about the leader, who is otherwise not marked. */
  readonly leader?: string;
  readonly acts: readonly Act[];
  readonly repairs?: boolean;
  /** The cut comes this long after the first request, and not before it. */
  readonly cutAfter?: Micros;
  /** The cut is repaired once that request has timed out, and the phone sends it again with this id. */
  readonly retryId?: 'same' | 'new';
}

/** On a phone, a pin at Worli covers the cuts beside it, and so do the boards if Worli is cut off alone. */
const CROWDED = 'worli';
const PIN_HOSTS = HOSTS.filter((host) => host !== CROWDED);

/** A side that is joined only across the harbour curves around BKC. */
const isHardToSee = (side: readonly string[]): boolean =>
  side.join() === CROWDED ||
  (side.includes('nariman-point') && side.includes('vashi') && !side.includes('bkc'));

function layoutsOf(fibres: readonly string[]): Layout[] {
  const sides = sidesOf(mumbai, fibres).map(({ hosts }) => hosts);
  const isNeeded = ({ a, b }: { a: string; b: string }) =>
    !sides.some((side) => side.includes(a) && side.includes(b));
  // A cut cable inside a side would look as if it mattered.
  if (sides.length > 3 || mumbai.fibres.filter(isNeeded).length < fibres.length) return [];
  if (sides.some(isHardToSee)) return [];
  return PIN_HOSTS.flatMap((asha) =>
    PIN_HOSTS.filter((ravi) => ravi !== asha).map((ravi) => ({
      cut: fibres,
      sides,
      hostOf: { asha, ravi },
    })),
  );
}

let layouts: readonly Layout[] | undefined;

/** One of the ways to cut the city into at most three sides, with the two people at different replicas. */
export function drawLayout(random: SeededRandom, fits: (layout: Layout) => boolean): Layout {
  layouts ??= mumbai.fibres
    .reduce<string[][]>((cuts, { id }) => cuts.flatMap((cut) => [cut, [...cut, id]]), [[]])
    .flatMap(layoutsOf);
  return random.oneOf(layouts.filter(fits));
}

export const sideOf = ({ sides, hostOf }: Layout, person: Person): readonly string[] =>
  sides.find((side) => side.includes(hostOf[person]))!;
export const sizeOf = (layout: Layout, person: Person): number => sideOf(layout, person).length;
export const areTogether = (layout: Layout): boolean =>
  sideOf(layout, 'asha') === sideOf(layout, 'ravi');
export const isWhole = ({ sides }: Layout): boolean => sides.length === 1;
/** Two sides, with one person on each. */
export const isSplit = (layout: Layout): boolean =>
  layout.sides.length === 2 && !areTogether(layout);

const FAULTS_AT: Micros = 1_000_000;
/** By now every replica has noticed the faults, and a majority has a leader. */
export const ASKED_AT: Micros = 4_000_000;
/** The slowest request, and its copies to the other replicas, take less. */
const REQUEST: Micros = 300_000;
const CONVERGENCE: Micros = 3_000_000;
/** A phone gives up after a second. */
const AFTER_TIMEOUT: Micros = 1_100_000;
const KEY = 'wallet';

const startOf = (acts: readonly Act[], index: number): Micros =>
  ASKED_AT +
  REQUEST *
    acts.slice(1, index + 1).filter((act) => act.kind === 'read' || !act.isConcurrent).length;

export const requestsEndOf = ({ acts }: Scene): Micros => startOf(acts, acts.length - 1) + REQUEST;
export const endOf = (scene: Scene): Micros =>
  requestsEndOf(scene) + (scene.repairs || scene.cutAfter ? CONVERGENCE : 0);

export const CLOCK_LEAD_MINUTES = 2;

function interventionsOf(scene: Scene): Intervention[] {
  const { layout, crashed = [], fastClock, acts, cutAfter } = scene;
  const at = FAULTS_AT;
  const fibres = [...layout.cut];
  const all: Intervention[] = [];
  for (const { id: client, host: home } of mumbai.clients) {
    const host = layout.hostOf[client as Person];
    if (host !== home) all.push({ kind: 'move', at, client, host });
  }
  if (fibres.length > 0 && !cutAfter) all.push({ kind: 'cut', at, fibres });
  for (const host of crashed) all.push({ kind: 'crash', at, host });
  if (fastClock) all.push({ kind: 'skew', at, host: fastClock, offset: CLOCK_LEAD_MINUTES * 60e6 });
  for (const [index, act] of acts.entries())
    all.push({
      kind: 'invoke',
      at: startOf(acts, index) + 1,
      client: act.by,
      request:
        act.kind === 'read'
          ? { kind: 'check', key: KEY }
          : { kind: 'change', key: KEY, change: { kind: act.kind, amount: act.amount } },
    });
  if (scene.repairs) all.push({ kind: 'heal', at: requestsEndOf(scene) + 1, fibres });
  if (cutAfter) all.push({ kind: 'cut', at: ASKED_AT + cutAfter, fibres });
  if (scene.retryId) all.push({ kind: 'heal', at: ASKED_AT + AFTER_TIMEOUT, fibres });
  return all;
}

export function runOf(scene: Scene): Run {
  const { setting, initial, data, leader, retryId } = scene;
  const main = {
    ...setting,
    hosts: HOSTS,
    initial: { [KEY]: initial },
    ...(data && { keys: { [KEY]: data } }),
    ...(retryId && { retry: { id: retryId, backoff: [AFTER_TIMEOUT] } }),
    // The replica whose election timer runs out first wins.
    ...(leader && { raft: { start: { [leader]: { elapsed: 300_000 } } } }),
  };
  return {
    scenario: { ...mumbai, name: 'practice', services: { main } },
    settings: [],
    seed: 7,
    interventions: interventionsOf(scene),
    engineRevision: ENGINE_REVISION,
  };
}
