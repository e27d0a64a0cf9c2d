/** Example runs and histories that tell each consistency model apart from the next weaker one. */
import { ENGINE_REVISION } from '../../../src/engine/internal.ts';
import type {
  ConsistencyModel,
  Intervention,
  RecordedHistory,
  Run,
} from '../../../src/engine/internal.ts';
import { ISLAND, check, ms, pay } from '../runs.ts';
import { litmus } from './litmus.ts';

export interface Pinned {
  readonly what: string;
  readonly broken: readonly ConsistencyModel[];
}

const run = (parts: Partial<Run> & Pick<Run, 'scenario'>): Run => ({
  mode: 'ap',
  settings: [],
  seed: 1,
  interventions: [],
  engineRevision: ENGINE_REVISION,
  ...parts,
});
const setting = (path: string, value: string | number | boolean) => ({ path, value });
const SHORT = setting('duration', 20_000_000);
const HOSTS = ['nariman-point', 'worli', 'bkc', 'andheri', 'vashi'];
const all = (kind: 'crash' | 'restart', at: number): Intervention[] =>
  HOSTS.map((host) => ({ kind, at, host }));

export const PINNED_RUNS: readonly (Pinned & { readonly run: Run })[] = [
  {
    what: 'CP mode under a partition',
    broken: [],
    run: run({ scenario: 'mumbai-island-cut', mode: 'cp' }),
  },
  {
    what: 'AP mode, both sides of a partition write the same keys',
    broken: ['linearizable', 'sequential'],
    run: run({ scenario: 'mumbai-island-cut', seed: 2 }),
  },
  {
    what: 'AP mode, a partition heals but replica repair is off',
    broken: ['linearizable', 'strong-eventual', 'eventual'],
    run: run({
      scenario: 'mumbai',
      settings: [
        SHORT,
        setting('services.main.dynamo.hintedHandoff', false),
        setting('services.main.readRepair', 'off'),
        setting('services.main.dynamo.antiEntropyInterval', 0),
      ],
      interventions: [
        { kind: 'cut', at: ms(1000), fibres: ISLAND },
        pay(ms(3000), 'asha', 100),
        { kind: 'heal', at: ms(5000), fibres: ISLAND },
        check(ms(8000), 'ravi'),
        check(ms(9000), 'asha'),
      ],
    }),
  },
  {
    what: 'AP mode, all replicas crash before an acknowledged write is on disk',
    broken: [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'read-atomic',
      'read-your-writes',
      'strong-eventual',
    ],
    run: run({
      scenario: 'mumbai',
      settings: [SHORT, setting('services.main.dynamo.commitLog', 'periodic')],
      interventions: [
        pay(ms(3000), 'asha', 100),
        ...all('crash', ms(3100)),
        ...all('restart', ms(4000)),
        check(ms(6000), 'ravi'),
        check(ms(7000), 'asha'),
      ],
    }),
  },
];

const LITMUS: readonly (readonly [string, readonly ConsistencyModel[], string])[] = [
  [
    'a client misses another client’s acknowledged write',
    ['linearizable'],
    `A w x 1
     B r x 0`,
  ],
  [
    'two clients each miss the other’s write',
    ['linearizable', 'sequential'],
    `A w x 1
     B w y 1
     A r y 0
     B r x 0`,
  ],
  [
    'two clients read two writes in opposite orders',
    ['linearizable', 'sequential', 'causal-convergence'],
    `A w x 1
     B w x 2
     C r x 1
     D r x 2
     C r x 2
     D r x 1`,
  ],
  [
    'a client’s reads alternate between two writes',
    ['linearizable', 'sequential', 'causal', 'causal-convergence', 'pram'],
    `A w x 1
     B w x 2
     C r x 1
     C r x 2
     C r x 1`,
  ],
  [
    'two clients write one key, and each reads the other’s value',
    ['linearizable', 'sequential', 'causal-convergence', 'read-atomic'],
    `A w x 1
     B w x 2
     A r x 2
     B r x 1`,
  ],
  [
    'a client reads a write but misses its causal dependency',
    [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'weak-causal',
      'writes-follow-reads',
    ],
    `A w x 1
     B r x 1
     B w y 1
     C r y 1
     C r x 0`,
  ],
  [
    'a client reads a new value, then the old one',
    [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'monotonic-reads',
    ],
    `A w x 1
     B r x 1
     B r x 0`,
  ],
  [
    'a client misses its own write',
    [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'read-atomic',
      'read-your-writes',
    ],
    `A w x 1
     A r x 0`,
  ],
  [
    'a client reads another client’s second write but not its first',
    [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'monotonic-writes',
    ],
    `A w x 1
     A w y 1
     B r y 1
     B r x 0`,
  ],
  [
    'a client reads a value that was never written',
    [
      'linearizable',
      'sequential',
      'causal',
      'causal-convergence',
      'pram',
      'weak-causal',
      'read-atomic',
      'read-committed',
    ],
    'A r x 7',
  ],
  [
    'a read is eleven writes out of date',
    ['linearizable', 'bounded-staleness'],
    `${Array.from({ length: 11 }, (_, i) => `A w x ${i + 1}`).join('\n')}
     B r x 0`,
  ],
];

export const PINNED_HISTORIES: readonly (Pinned & { readonly history: RecordedHistory })[] =
  LITMUS.map(([what, broken, lines], at) => ({
    what,
    broken,
    history: { ...litmus(lines), id: `litmus-${at + 1}` },
  }));
