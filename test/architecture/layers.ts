/**
 * Import rules for src/. Each key is a path prefix; the longest match wins, and `*` matches one name. Files under a
 * prefix may import each other, plus the folders, files and packages listed for it.
 */
const engine = (...folders: string[]) => [
  'engine/model.ts',
  'engine/quorum.ts',
  'engine/bisect.ts',
  ...folders.map((folder) => `engine/${folder}${/(\.ts|\*)$/.test(folder) ? '' : '/'}`),
];
const ENGINE = ['engine/internal.ts', 'content/'];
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

const APP = [...ENGINE, 'formats/scenario/', 'formats/link/', 'worker/', 'zustand/vanilla'];
const UI = [
  ...ENGINE,
  'map/atlas/',
  'i18n/',
  'map/render/',
  'formats/report/',
  'app/',
  'worker/shared/',
  'react',
  'react-dom',
  'zustand',
  'd3',
  '@floating-ui/dom',
  'uqr',
];
const VIEWS = [...UI, 'kit/', 'wording/', 'map/'];
const FEATURE = [...VIEWS, 'views/', 'screen/'];
const CLI = [...ENGINE, 'formats/', 'i18n/', 'node:'];

/** Pure functions of arrays, which every layer may import. */
export const ANYWHERE = ['d3-array'];

export const LAYERS: Readonly<Record<string, readonly string[]>> = {
  'engine/model.ts': [],
  'engine/quorum.ts': [],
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
    ...engine('protocol/blocks.ts', 'protocol/safeguard.ts', 'protocol/search-view.ts'),
    'valibot',
  ],
  'engine/protocol/custom/sandbox/': [
    'engine/protocol/custom/',
    'acorn',
    'fflate',
    'sucrase',
    'quickjs-emscripten-core',
    '@jitl/quickjs-wasmfile-release-sync',
    '@jitl/quickjs-wasmfile-release-sync/wasm?url&inline',
  ],
  'engine/challenge/': [
    ...engine(...RUNS, 'kernel', 'protocol/custom', 'swarm/*.ts'),
    'docs/protocols/',
  ],
  'engine/workload/': engine('kernel', 'history'),
  'engine/measure/': engine('causality', 'kernel', 'history', 'checker'),
  'engine/event-log/': [
    ...engine('kernel', 'history', 'measure'),
    ...engine('protocol/*/messages.ts', 'protocol/*/notes.ts'),
  ],
  // The format knows nothing of a running simulation.
  'engine/scenario/': [
    ...engine('datatypes', 'kernel', 'measure', 'protocol', 'validation', 'workload', 'migrations'),
    'valibot',
  ],
  'engine/migrations/': [
    ...engine(
      'validation',
      'run/built-in.ts',
      'scenario/strategy-path.ts',
      'lesson/reading-names.ts',
      'lesson/types.ts',
    ),
    'valibot',
  ],
  'engine/scenario/layout/': engine('scenario', 'validation', 'network/nearest.ts'),
  'engine/scenario/library/': engine(...SCENARIO_DATA),
  // Accounting reads a simulation through its interface, and never assembles one.
  'engine/money/': engine(...PARTS, 'simulation/simulation.ts', 'simulation/flows.ts'),
  'engine/simulation/': engine(...PARTS, 'event-log', 'network', 'workload', 'money'),
  'engine/analysis/': engine(...PARTS, 'simulation'),
  'engine/run/': [...engine(...PARTS, ...RUNS, 'validation', 'migrations'), 'valibot'],
  'engine/what-if/': engine(...RUNS, 'kernel/no-trace.ts', 'kernel/ports.ts'),
  'engine/run/built-in.ts': engine('scenario', 'systems/system.ts'),
  'engine/reading/': [...engine(...RUNS, 'datatypes', 'validation'), 'valibot'],
  'engine/diagram/': engine(...RUNS, 'datatypes', 'kernel', 'protocol'),
  'engine/mechanism/': [
    ...engine(...RUNS, 'diagram', 'datatypes', 'kernel/ports.ts', 'reading', 'validation'),
    'valibot',
  ],
  'engine/decision/': [
    ...engine(...RUNS, 'checker', 'kernel/ports.ts', 'reading', 'requirement.ts', 'validation'),
    ...engine(
      'kernel/no-trace.ts',
      'survival/table.ts',
      'survival/layouts.ts',
      'survival/reach.ts',
    ),
    'valibot',
  ],
  'engine/lesson/': [
    'engine/migrations/',
    ...engine(...RUNS, 'checker', 'kernel/ports.ts', 'mechanism', 'reading', 'validation'),
    ...engine('diagram'),
    ...engine('protocol/modes.ts', 'protocol/raft/messages.ts', 'protocol/dynamo/notes.ts'),
    'valibot',
  ],
  'engine/whiteboard/': engine(
    ...RUNS,
    'checker',
    'kernel',
    'protocol/*/search-view.ts',
    'protocol/search-view.ts',
    'protocol/custom/problem.ts',
    'protocol/*/settings-schema.ts',
    'lesson/exercise-rules.ts',
    'validation',
  ),
  'engine/dial/': engine(...RUNS, 'diagram', 'mechanism', 'reading'),
  'engine/systems/': [
    ...engine(...RUNS, 'datatypes', 'mechanism', 'protocol/modes.ts', 'reading', 'validation'),
    'valibot',
  ],

  'engine/safeguards/': engine(
    ...RUNS,
    'kernel',
    'what-if',
    'protocol/safeguard.ts',
    'protocol/*/safeguards.ts',
  ),
  'engine/operate/': engine(
    ...RUNS,
    'survival',
    'causality',
    'kernel/*.ts',
    'protocol/policy/config.ts',
    'protocol/policy/notes.ts',
    'protocol/raft/timing.ts',
    'protocol/modes.ts',
    'reading',
    'swarm/*.ts',
  ),
  'engine/survival/': engine(
    ...RUNS,
    'kernel',
    'network',
    'protocol/policy/config.ts',
    'protocol/raft/timing.ts',
    'safeguards/list.ts',
    'requirement.ts',
    'validation',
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

  // The content is data. It imports the engine's formats file by file, and runs nothing but the dials.
  'content/chapters.ts': [],
  'content/systems/': [
    ...engine('scenario', 'systems', 'reading', 'mechanism/types.ts', 'datatypes/flow/table.ts'),
    ...engine('run/built-in.ts', 'simulation/repair-all.ts'),
  ],
  ...ordered(
    'content',
    ['lessons', 'classics', 'answers', 'dials'],
    [
      ...engine('scenario', 'safeguards', 'dial', 'lesson/scenes.ts', 'lesson/types.ts'),
      'content/chapters.ts',
    ],
  ),
  'content/puzzles/': engine('scenario/types.ts', 'whiteboard/puzzle.ts'),
  'content/puzzles/text/': ['i18n/'],
  'content/stories/': [
    ...engine(
      'scenario/types.ts',
      'lesson/types.ts',
      'whiteboard/scenario.ts',
      'whiteboard/settings.ts',
    ),
    'content/puzzles/requests.ts',
  ],
  'content/lessons/text/': ['content/stories/text/'],
  'content/answers/text/': ['content/answers/', 'i18n/'],
  'library.ts': ['engine/', 'content/systems/index.ts'],

  'map/atlas/': [],
  'i18n/': ENGINE,
  'formats/report/': [...ENGINE, 'i18n/', 'papaparse'],
  'formats/link/': [...ENGINE, 'fflate', '@scure/base'],
  'formats/history/': [...ENGINE, 'jsonc-parser'],
  'formats/scenario/': [...ENGINE, 'jsonc-parser', 'papaparse', 'chardet', '@exodus/bytes/'],
  'formats/homework/': [
    ...ENGINE,
    'formats/',
    'i18n/',
    'papaparse',
    'fflate',
    'read-excel-file/universal',
  ],
  'map/render/': ['map/atlas/', 'd3'],
  ...ordered(
    'worker',
    ['base', 'shared', 'run', 'check', 'tasks', 'entry'],
    [...ENGINE, 'formats/history/', 'formats/homework/', 'formats/scenario/'],
  ),
  'worker/base/offline.worker.ts': ['worker/shared/offline.ts'],
  // The main thread's client never imports the code that runs in the worker.
  'worker/client/': [...ENGINE, 'worker/base/', 'worker/shared/'],
  ...ordered(
    'app',
    ['state', 'run', 'player', 'compare', 'persistence', 'my-work', 'jobs', 'lesson'],
    // The state holds a script, and the app its player.
    [...APP, 'app/player/script.ts', 'app/player/guided.ts'],
  ),
  'app/state/origin.ts': [...APP, 'app/state/', 'app/routes/browser-history.ts'],
  'app/state/app.ts': [...APP, 'app/state/', 'app/player/player.ts'],
  'app/player/script.ts': [...APP, 'app/state/', 'i18n/en.ts'],
  'app/': APP,
  'kit/': [...UI, '@floating-ui/dom'],
  'wording/': [...UI, 'kit/'],
  'map/components/': VIEWS,
  'views/': VIEWS,
  'views/questions/': [...VIEWS, 'formats/link/link.ts'],
  'views/protocols/*/': [
    ...VIEWS,
    'views/protocols/*.ts',
    'views/log-grid/',
    'virtual:recorded-figures',
  ],
  'screen/': FEATURE,
  'features/code/': [...FEATURE, ...APP, 'docs/protocols/', '@codemirror/', '@lezer/highlight'],
  'features/slides/': [...FEATURE, ...APP, '@scure/base'],
  'features/ask/': [...FEATURE, ...APP, 'minisearch'],
  'features/learn/': [...FEATURE, ...APP, 'formats/homework/', 'virtual:recordings'],
  // Features never import each other. What two of them need moves down.
  'features/*/': [...FEATURE, ...APP, 'formats/homework/'],
  'features/index.ts': [],
  'shell/': FEATURE,
  'shell/features.ts': ['kit/feature.ts', 'features/index.ts', 'features/*/feature.ts'],
  // The build runs the essay's figures without a browser.
  'shell/essay/': [...FEATURE, 'shell/access/announcer.ts', 'worker/run/', 'happy-dom'],
  '*.tsx': [...FEATURE, 'shell/', 'worker/base/'],
  'main.tsx': ['start.tsx', 'kit/', 'shell/'],

  'build/manual/': [
    'node:',
    'vite',
    'marked',
    'github-slugger',
    'minisearch',
    'build/content-types.ts',
  ],
  'build/offline.ts': ['node:', 'vite', 'build/', 'worker/shared/offline.ts'],
  'build/recordings.ts': ['node:', 'vite', 'vitest/config'],
  'build/': ['node:', 'vite', '@vitejs/plugin-react'],
  'cli/': [...CLI, '@valibot/to-json-schema', 'commander', 'papaparse', 'leven'],
  // A failure is told in the page's own sentences.
  'cli/protocol-test-text.ts': [
    ...CLI,
    'features/code/text/',
    'features/code/counterexample-text.ts',
    'features/code/coverage-text.ts',
    'features/code/cause/layout.ts',
    'features/code/cause/sentences.ts',
  ],
  'cli/*.mjs': ['node:', 'vite'],
  'cli/site.ts': [...CLI, 'cli/usage.ts', 'build/public-url.ts'],
  'cli/page-server.ts': [
    'node:',
    'cli/site.ts',
    'build/content-policy.ts',
    'build/content-types.ts',
    'build/network-file.ts',
    'formats/link/address.ts',
  ],
  // Only the repository's own entry point has the `bench` command.
  'cli/main.ts': ['cli/', '../test/bench/index.ts'],
};
