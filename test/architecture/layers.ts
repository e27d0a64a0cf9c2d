/**
 * Import rules for src/. Each key is a path prefix; the longest match wins, and `*` matches one name. Files under a
 * prefix may import each other, plus the folders, files and packages listed for it.
 */
const engine = (...folders: string[]) => [
  'engine/model.ts',
  ...folders.map((folder) => `engine/${folder}${/(\.ts|\*)$/.test(folder) ? '' : '/'}`),
];
const ENGINE = ['engine/index.ts', 'engine/internal.ts'];
const RUNS = ['history', 'measure', 'scenario', 'money', 'simulation', 'analysis', 'run'];
const PARTS = ['checker', 'datatypes', 'history', 'kernel', 'measure', 'protocol', 'scenario'];
const SCENARIO_DATA = ['scenario/common.ts', 'scenario/types.ts'];

/** Builds rules under which each folder may import the folders listed before it. */
const ordered = (layer: string, folders: string[], others: string[]) =>
  Object.fromEntries(
    folders.map((folder, at) => [
      `${layer}/${folder}/`,
      [...folders.slice(0, at).map((lower) => `${layer}/${lower}/`), ...others],
    ]),
  );

const UI = [
  ...ENGINE,
  'atlas/',
  'i18n/',
  'render/',
  'report/',
  'store/',
  'worker/shared/',
  'ui/*.css',
  'react',
  'react-dom',
  'zustand',
  'd3',
  '@floating-ui/dom',
  'uqr',
];
const SHARED_UI = ['text', 'protocols', 'map', 'proof', 'panels', 'page'];
const FEATURE = [...UI, 'kit/', 'ui/base/', ...SHARED_UI.map((folder) => `ui/${folder}/`)];
const CLI = [...ENGINE, 'history-io/', 'scenario-io/', 'share/', 'i18n/', 'report/', 'node:'];

export const LAYERS: Readonly<Record<string, readonly string[]>> = {
  'engine/model.ts': [],
  'engine/*.ts': ['engine/'],
  'engine/causality/': engine(),
  'engine/history/': engine(),
  'engine/kernel/': engine(),
  'engine/network/': engine('kernel'),
  'engine/validation/': [...engine(), 'valibot'],
  'engine/datatypes/': engine(),
  'engine/datatypes/*/': engine('datatypes/record.ts'),
  // A consistency checker may import the operation history, but never a protocol.
  'engine/checker/': engine('history'),
  'engine/checker/*/': engine('history', 'checker/*.ts'),
  'engine/protocol/': [...engine('datatypes', 'validation', 'kernel'), 'valibot'],
  // A protocol may not import the simulation kernel, the network, a checker or another protocol.
  'engine/protocol/*/': [
    ...engine('causality', 'datatypes', 'validation', 'kernel/delay.ts'),
    ...engine('protocol/record.ts', 'protocol/delegate-out.ts', 'protocol/state-machine'),
    ...engine('protocol/blocks.ts'),
    'valibot',
  ],
  'engine/workload/': engine('kernel', 'history'),
  'engine/measure/': engine('causality', 'kernel', 'history', 'checker'),
  'engine/event-log/': [
    ...engine('kernel', 'history', 'measure'),
    ...engine('protocol/*/messages.ts', 'protocol/*/notes.ts'),
  ],
  // The format knows nothing of a running simulation.
  'engine/scenario/': [
    ...engine('datatypes', 'kernel', 'measure', 'protocol', 'validation', 'workload'),
    'valibot',
  ],
  'engine/scenario/library/': engine(...SCENARIO_DATA),
  // Accounting reads a simulation through its interface, and never assembles one.
  'engine/money/': engine(...PARTS, 'simulation/simulation.ts', 'simulation/flows.ts'),
  'engine/simulation/': engine(...PARTS, 'event-log', 'network', 'workload', 'money'),
  'engine/analysis/': engine(...PARTS, 'simulation'),
  'engine/run/': [...engine(...PARTS, ...RUNS, 'validation'), 'valibot'],
  // A run may name a system's scenario, so this list reads the systems' data.
  'engine/run/built-in.ts': engine('scenario', 'systems/index.ts', 'systems/system.ts'),
  'engine/reading/': [...engine(...RUNS, 'datatypes', 'validation'), 'valibot'],
  'engine/mechanism/': [
    ...engine(...RUNS, 'datatypes', 'kernel/ports.ts', 'reading', 'validation'),
    'valibot',
  ],
  'engine/decision/': [
    ...engine(...RUNS, 'checker', 'kernel/ports.ts', 'reading', 'validation'),
    'valibot',
  ],
  'engine/lesson/': [...engine(...RUNS, 'checker', 'reading', 'validation'), 'valibot'],
  'engine/lesson/library/': engine(...SCENARIO_DATA, 'lesson/types.ts'),
  'engine/systems/': [
    ...engine(...RUNS, 'datatypes', 'mechanism', 'protocol/modes.ts', 'reading', 'validation'),
    'valibot',
  ],

  'engine/operate/': engine(
    ...RUNS,
    'causality',
    'kernel/*.ts',
    'protocol/modes.ts',
    'reading',
    'swarm/*.ts',
  ),
  'engine/laboratory/': engine(...RUNS, 'protocol/*/types.ts', 'protocol/*/settings-schema.ts'),
  'engine/swarm/': [
    ...engine('causality', 'datatypes', 'history', 'kernel', 'protocol', 'scenario'),
    ...engine('money', 'simulation', 'analysis', 'run'),
    ...engine('validation/level.ts'),
  ],
  'engine/swarm/*/': [
    ...engine('causality', 'datatypes', 'history', 'kernel', 'protocol', 'scenario'),
    ...engine('money', 'simulation', 'analysis', 'run'),
    ...engine('checker/search/judge.ts'),
    'engine/swarm/*.ts',
  ],

  'atlas/': ['topojson-client'],
  'i18n/': ENGINE,
  'report/': [...ENGINE, 'i18n/'],
  'share/': [...ENGINE, 'fflate'],
  'history-io/': [...ENGINE, 'jsonc-parser'],
  'scenario-io/': [...ENGINE, 'jsonc-parser', 'd3-dsv'],
  'render/': ['atlas/', 'd3', 'topojson-client'],
  ...ordered(
    'worker',
    ['base', 'shared', 'run', 'check', 'tasks', 'space-time'],
    [...ENGINE, 'history-io/', 'scenario-io/'],
  ),
  // The main thread's client never imports the code that runs in the worker.
  'worker/client/': [...ENGINE, 'worker/base/', 'worker/shared/'],
  ...ordered(
    'store',
    [
      'state',
      'run',
      'opening',
      'compare',
      'persistence',
      'my-work',
      'jobs',
      'lesson',
      'editor',
      'app',
    ],
    [...ENGINE, 'scenario-io/', 'share/', 'worker/', 'zustand/vanilla'],
  ),
  'ui/base/': UI,
  'kit/': [...UI, 'ui/base/'],
  ...ordered('ui', SHARED_UI, [...UI, 'ui/base/', 'kit/']),
  'ui/page/panels.tsx': [...FEATURE, 'app/views.ts'],
  // Features never import each other. What two of them need moves down.
  'features/*/': FEATURE,
  'app/': [...FEATURE, 'features/'],
  'ui/shell/': [...FEATURE, 'features/', 'app/'],
  'ui/protocols/*/': [...UI, 'ui/base/', 'ui/text/', 'ui/protocols/*.ts', 'ui/protocols/*.tsx'],
  '*.tsx': [...UI, 'app/', 'features/', 'ui/', 'worker/'],

  'build/': ['node:', 'vite', '@vitejs/plugin-react'],
  'cli/': [...CLI, '@valibot/to-json-schema', 'd3-dsv'],
  'cli/*.mjs': ['node:', 'vite'],
  'cli/page-server.ts': ['node:', 'build/content-policy.ts', 'build/network-file.ts'],
  // Benchmarks may import internals, because they time the kernel, the worker and the checker directly.
  'cli/bench/': [
    ...CLI,
    'cli/*.ts',
    'engine/kernel/',
    'engine/history/',
    'worker/shared/',
    'worker/run/',
    '../test/',
    'playwright',
    'vite',
    'flatqueue',
    'tinyqueue',
  ],
};
