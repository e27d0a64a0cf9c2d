/** Random free play: a layout, a mode, R and W, and up to four faults or repairs. */
import * as fc from 'fast-check';
import type {
  Intervention,
  Mode,
  Run,
  Scenario,
  Setting,
} from '../../../../src/engine/internal.ts';
import { SECOND, ms, runOf, simulationOf } from '../../../engine/runs.ts';

const perPlace = (places: number) =>
  fc
    .array(fc.constantFrom(0, 1, 1, 2, 3), { minLength: places, maxLength: places })
    .filter((counts) => counts.some(Boolean) && counts.reduce((a, b) => a + b) <= 9)
    .map((counts) => counts.join('+'));

const layout = fc.oneof(
  fc.tuple(fc.constantFrom('mumbai', 'mumbai', 'mumbai', 'india'), fc.constant(null)),
  fc.tuple(fc.constant('mumbai'), fc.integer({ min: 1, max: 5 })),
  fc.oneof(
    fc.tuple(fc.constant('mumbai'), perPlace(5)),
    fc.tuple(fc.constant('india'), perPlace(3)),
  ),
);

const pick = <T>(all: readonly T[], index: number): T => all[index % all.length]!;

/** Each kind of fault that the page offers, with its repair. `a` and `b` choose its targets and its size. */
export function faultsOf({ hosts, fibres, cuts, sites }: Scenario, a: number, b: number) {
  const host = pick(hosts, a).id;
  const fibre = pick(fibres, a).id;
  const site = pick(sites, a).id;
  const others = hosts.map(({ id }) => id).filter((id) => id !== host);
  const both = (kinds: string, target: object) =>
    kinds.split(' ').map((kind) => ({ kind, ...target }));
  const between = (kinds: string, pairs: string[][]) =>
    others.length > 0 ? both(kinds, { pairs }) : [];
  const set = (path: string, sizes: number[]) =>
    [pick(sizes, b), 0].map((value) => ({ kind: 'set', path, value }));
  const around = fibres.filter((one) => one.a === site || one.b === site).map(({ id }) => id);
  return {
    partition: both('cut heal', { fibres: pick(cuts, a).fibres }),
    isolate: both('cut heal', { fibres: around }),
    cut: both('cut heal', { fibres: [fibre] }),
    crash: both('crash restart', { host }),
    pause: both('pause resume', { host }),
    outgoing: between(
      'block unblock',
      others.map((other) => [host, other]),
    ),
    incoming: between(
      'block unblock',
      others.map((other) => [other, host]),
    ),
    block: between('block unblock', [[host, pick(others, b)]]),
    hold: between('hold release', [[host, pick(others, b)]]),
    skew: [pick([2, -2], b) * SECOND, 0].map((offset) => ({ kind: 'skew', host, offset })),
    disk: set(`hosts.${host}.disk`, [ms(200), ms(1000)]),
    loss: set(`fibres.${fibre}.loss`, [0.2, 0.9]),
    delay: set(`fibres.${fibre}.extra`, [ms(100), ms(800)]),
    storm: [{ kind: 'storm', fibres: [fibre], duration: 30 * SECOND }],
  };
}

type Kind = keyof ReturnType<typeof faultsOf> | 'repair';
const kind = fc.oneof(
  fc.constantFrom<Kind>('partition', 'isolate', 'crash', 'pause', 'outgoing', 'repair'),
  fc.constantFrom<Kind>(
    'cut',
    'incoming',
    'block',
    'hold',
    'skew',
    'disk',
    'loss',
    'delay',
    'storm',
    'repair',
  ),
);
const index = fc.nat(999);

const STEP = ms(1300);

export interface Play {
  readonly run: Run;
  /** The same run under the mode that the dashboard compares it with. */
  readonly other: Run;
  readonly lastActionAt: number;
}

const playsOf = (modes: readonly Mode[], kinds: fc.Arbitrary<Kind>): fc.Arbitrary<Play> =>
  fc
    .noBias(
      fc.record({
        map: layout,
        mode: fc.constantFrom(...modes),
        levels: fc.record({ read: index, write: index }),
        seed: index,
        actions: fc.array(fc.tuple(kinds, index, index), { minLength: 1, maxLength: 4 }),
      }),
    )
    .map(({ map: [name, replicas], mode, levels, seed, actions }) => {
      const settings: Setting[] = [{ path: 'traffic', value: 'light' }];
      if (replicas !== null) settings.push({ path: 'replicas', value: replicas });
      const { scenario } = simulationOf({ scenario: name, settings });
      const repairs: object[] = [];
      const interventions = actions.flatMap(([what, a, b], step) => {
        const [action, repair] =
          what === 'repair'
            ? repairs.splice(a % repairs.length, 1)
            : faultsOf(scenario, a, b)[what];
        if (repair) repairs.push(repair);
        return action ? ({ ...action, at: (step + 2) * STEP } as Intervention) : [];
      });
      const quorums = Object.entries(mode === 'tunable' ? levels : {}).map(([field, size]) => ({
        path: `services.main.${field}`,
        value: 1 + (size % scenario.hosts.length),
      }));
      const shared = { scenario: name, seed, interventions };
      return {
        run: runOf({ ...shared, mode, settings: [...settings, ...quorums] }),
        other: runOf({ ...shared, mode: mode === 'cp' ? 'ap' : 'cp', settings }),
        lastActionAt: (actions.length + 1) * STEP,
      };
    });

export const plays = playsOf(['cp', 'cp', 'ap', 'tunable', 'tunable'], kind);

/** Tunable has sentences of its own for partitions, which `plays` seldom leaves without other faults. */
export const tunableCuts = playsOf(
  ['tunable'],
  fc.constantFrom<Kind>('partition', 'partition', 'isolate', 'repair'),
);
