/** Example runs and histories that tell each consistency model apart from the next weaker one. */
import { ENGINE_REVISION } from '../../src/engine/index.ts';
import type { ConsistencyModel, Intervention, RecordedHistory, Run } from '../../src/engine/index.ts';
import { ISLAND, check, ms, pay } from '../engine/runs.ts';
import { litmus } from '../property/litmus.ts';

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
    what: 'right, or nothing: the island city is cut off, and the smaller side refuses',
    broken: [],
    run: run({ scenario: 'mumbai-island-cut', mode: 'cp' }),
  },
  {
    what: 'always an answer: both sides pay from the same wallets',
    broken: ['linearizable', 'sequential'],
    run: run({ scenario: 'mumbai-island-cut', seed: 2 }),
  },
  {
    what: 'the cables are whole again, and the copies never talk about what they missed',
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
    what: 'the power fails before the disks have a confirmed payment; all copies agree without it',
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
    'one sees the old value after the new one was confirmed to another',
    ['linearizable'],
    `A w x 1
     B r x 0`,
  ],
  [
    'two write, and neither sees the other’s',
    ['linearizable', 'sequential'],
    `A w x 1
     B w y 1
     A r y 0
     B r x 0`,
  ],
  [
    'two see two writes in opposite orders',
    ['linearizable', 'sequential', 'causal-convergence'],
    `A w x 1
     B w x 2
     C r x 1
     D r x 2
     C r x 2
     D r x 1`,
  ],
  [
    'one cannot decide between two writes',
    ['linearizable', 'sequential', 'causal', 'causal-convergence', 'pram'],
    `A w x 1
     B w x 2
     C r x 1
     C r x 2
     C r x 1`,
  ],
  [
    'each of two sees the other’s write in place of his own',
    ['linearizable', 'sequential', 'causal-convergence', 'read-atomic'],
    `A w x 1
     B w x 2
     A r x 2
     B r x 1`,
  ],
  [
    'one sees an answer, and then not the question',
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
    'one no longer sees what he saw',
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
    'one no longer sees what he wrote',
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
    'one sees another’s second write, and not the first',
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
    'one sees what nobody ever wrote',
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
    'one is eleven writes behind',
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
