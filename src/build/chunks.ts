/**
 * Divides the code into chunks, so that each screen downloads little more code than it uses.
 *
 * Each group below becomes one chunk. A group contains the modules that it names and everything
 * that those modules import. A module that fits several groups goes to the first one. A chunk
 * therefore imports only earlier chunks, and importing any module from a chunk downloads the whole
 * chunk.
 *
 * For this reason, code that several screens share must be named in a group that comes before all
 * of those screens. Otherwise the shared code ends up in the first screen's chunk, and the other
 * screens have to download that whole chunk. `bench --only slow-network` reveals this mistake.
 *
 * The number of chunks is kept low, because each request costs a round trip and the offline cache
 * has to fetch every chunk.
 */
import type { Rolldown } from 'vite';

type Group = Rolldown.CodeSplittingGroup;

/** Returns a module's path relative to src/. For a package, the path starts at node_modules/. */
const pathOf = (id: string): string =>
  id.replaceAll('\\', '/').replace(/^\0|^.*\/(?=node_modules\/)|^.*\/src\//, '');

/**
 * Returns a function that tests whether a module's path matches any of the patterns. Each pattern
 * is a regular expression for a folder, or for a file with or without its extension.
 */
function matcher(patterns: readonly string[]): (id: string) => boolean {
  const paths = new RegExp(`^(${patterns.join('|')})(/|\\.[jt]sx?$|$)`);
  return (id) => paths.test(pathOf(id));
}

/** Narrows a pattern to stylesheets. */
const styles = (pattern: string): string => String.raw`${pattern}\.css`;

/** Returns the language of a translation file, or undefined if the module is ordinary code. */
const languageOf = (id: string): string | undefined =>
  /^(?!node_modules).*\/(?:all-)?(en|hi|hi-latn)(?:\.(?:ts|json)$|\/)/.exec(pathOf(id))?.[1];

/**
 * Defines a chunk with the code and styles that match the patterns. Translation files are left out.
 */
function code(name: string, ...patterns: string[]): Group {
  const matches = matcher(patterns);
  return { name, test: (id) => matches(id) && languageOf(id) === undefined };
}

/**
 * Defines one chunk per language, named `NAME.LANGUAGE`, for the translation files that match the
 * patterns. When a sentence changes, users download only that small chunk again.
 */
function text(name: string, ...patterns: string[]): Group[] {
  const matches = matcher(patterns);
  return ['en', 'hi-latn', 'hi'].map((language) => ({
    name: `${name}.${language}`,
    test: (id) => matches(id) && languageOf(id) === language,
  }));
}

/**
 * Defines a chunk of the initial page load. The chunk includes only modules that `main.tsx` imports
 * statically.
 */
const initialChunk = (name: string, matches: (id: string) => boolean): Group => ({
  name,
  test: matches,
  tags: ['$initial'],
});

/**
 * The chunks that Web Workers load. The main thread uses many of them too. These groups come first,
 * because a worker cannot load a chunk that contains any code for the main thread only.
 */
const WORKERS: Group[] = [
  // Worker code that the page also needs in its initial load.
  code(
    'common',
    'vite/preload-helper',
    'worker/base/lifeline',
    String.raw`worker/shared/(branches|frame|messages|packed|\w+-delta)`,
    'engine/summary/(focus|groups|initial|undo-group)',
    'engine/(model|quorum|history/history|measure/outcomes/types|simulation/repair-all|snapshot/counts)',
    'engine/(protocol/(modes|raft/timing)|reading/(conditions|other-run)|validation/(level|limits))',
    'engine/scenario/(custom-protocol|meaning|one-way|presets|same|set-path|sides|strategy-path|traffic|value-kind)',
    'engine/scenario/(layout/(absent|maps)|library/mumbai)',
    'playground/opening/double-spend',
    'formats/link/address',
  ),
  // The part of the simulator that the page needs as well, to validate a scenario. Most pages load
  // this chunk, so it should hold nothing that only a simulation needs.
  code(
    'kernel',
    'engine/(simulation/plain|network/(conditions|nearest)|run/sandbox|scenario/protocol-setup)',
    'engine/(bisect|history/as-of|measure/(branches|raft-safety|voters)|summary/situation)',
  ),
  // The run worker with its smallest engine, which is all that the opening's first steps need. See
  // worker/run/engine.ts for the three engines.
  code('simulator', 'worker/run/run.worker'),
  // The engine code that the playground's first screen shares with `measures` and `engine`.
  code(
    'kinds',
    'engine/(scenario/(assign|conflict-rule|kinds|serial)|reading/(definitions|results)|run/built-in)',
    'engine/(analysis/promises-linearizability|checker/session-state|measure/(invariants|latency))',
    'engine/(causality/version-vector|protocol/policy/(config|notes)|summary/metrics|systems/(chapters|text))',
    'engine/(safeguards/list|scenario/layout/counts)',
    'node_modules/d3-array',
  ),
  code('measures', 'worker/run/measured-engine'),
  // Scenario validation and the remaining protocols. Almost every page needs this chunk, so it
  // must not import the chunks `simulator` or `measures`, or those pages would download them too.
  // To load quickly, the playground's first screen must not import this chunk.
  code(
    'engine',
    'engine/(run/resolve|protocol/custom/(event-cache|types))',
    'engine/(datatypes/flow/table|money/(balances|flow-state)|scenario/built-in-kinds)',
    'engine/(causality/.*|task-runner)',
  ),
  // The rest of the simulator, which a screen needs only if it simulates a run.
  code('full-engine', 'worker/run/full-engine', 'engine/(run/resolved|kernel/no-trace)'),
  // The lessons and puzzles, and the schemas of lessons and systems. _Practice_ needs these without
  // the chunks `built-in` and `formats`, so this chunk comes before them.
  code(
    'lessons',
    'formats/lesson/(exercise-rules|scenes|types)',
    'entries/lessons',
    'tools/model/seeded-random',
    'engine/(mechanism/schema|reading/select|safeguards/(harm|scripted-bugs|switch))',
    'engine/(money/money|run/guarantees|scenario/cities|systems/(carried|playable-run|runs))',
    'course/(content/(dials/dials|lessons/index)|model/lesson/(goals|proof-world|schema))',
    'whiteboard/(model/(labels|scenario|search/scope|history/(systems|target))|puzzles/index)',
  ),
  // The formats of share links and files. The whiteboard needs these without `built-in`.
  code(
    'formats',
    'formats/(link/link-to|scenario/(decode|run-file))',
    'engine/analysis/(model-card|typical)',
  ),
  code('built-in', 'entries/systems', 'formats/link/(link|short-address)'),
  code(
    'checkers',
    'engine/checker/(contradiction|lattice|search/(cycle|registers)|serial/anomalies)',
    'tools/model/anomalies/marks',
    'engine/history/(notation|recorded)',
    'tools/histories/formats/judged',
  ),
  code('judge', 'engine/(checker/search/judge|history/recorded-events)'),
  code(
    'models',
    'engine/checker/weak/(interleaving|of-records|views)',
    'tools/model/ladder/session-guarantees',
  ),
  code('textbook', 'tools/model/(textbook|ladder)'),
  code('csv', 'formats/csv', 'tools/shared/csv-rows'),
  code('challenges', 'tools/model/challenge/(challenges|goals|rules|schedules)'),
  code('grading', 'course/(homework/formats/(submissions|task)|model/lesson/judged-moments)'),
  code(
    'plans',
    'tools/model/(decision/(cities|grid|scenario)|operate/(classes|goals|targets))',
    'tools/model/survival/(calm|layouts|reach|safer-settings|table)',
  ),
  code('guarantees', 'tools/model/operate/guarantees'),
  code('reports', 'engine/analysis/run-report'),
  code('experiments', 'tools/model/laboratory/(custom-system|experiments?)'),
  code('events', 'engine/diagram/diagram'),

  // The entry point of each kind of worker, and the background tasks of each part of the app, such
  // as the whiteboard. The code that they share is named in the groups above. Those groups must
  // come first, or the shared code would end up in the first chunk below that imports it.
  code('tasks.worker', 'worker/tasks/tasks.worker'),
  code('whiteboard-tasks', 'whiteboard/tasks'),
  code('core-tasks', 'worker/tasks/core-tasks', 'engine/(mechanism/source|reading/evaluate)'),
  code('queries', 'worker/run/queries'),
  code('check.worker', 'worker/check/check.worker'),
  code('tool-tasks', 'tools/tasks'),
  code('course-tasks', 'course/tasks'),
  code('prepare', 'engine/protocol/custom/sandbox/prepare'),
  code('sandbox', 'engine/protocol/custom/sandbox/sandbox'),
];

/**
 * Matches library-like modules, such as the engine and d3. The app imports them at startup, but
 * uses only some of their code then. The `first` group below excludes them, to keep them out of the
 * initial download.
 */
const isLibrary = matcher([
  'engine',
  'formats/lesson',
  String.raw`\w+/model`,
  'course/content',
  'whiteboard/puzzles/(index|requests)',
  'node_modules/d3[^/]*',
  String.raw`.*\.worker`,
]);

const FIRST_LOAD: Group[] = [
  initialChunk('react', matcher(['node_modules/(react|react-dom|scheduler)'])),
  initialChunk('words', matcher(['ui/(.+/)?text'])),
  initialChunk('first', (id) => !isLibrary(id)),
];

/**
 * Matches the panels that the user can open from the playground's first screen. The folders that
 * the pattern excludes have their own chunks, which load on demand.
 */
const PANELS = 'playground/(?!editor|inspect|my-work|opening|payment-steps|share/story/).*';
/**
 * Matches the shared views in ui/. It excludes the shell, which is in the initial load, and the
 * country map's outline, which has its own chunk.
 */
const VIEWS =
  'ui/(?!text/|shell/(?!sound|navigation|panel-|share/|summary|toast|top)|kit/geography/(?!map-choice)|live/map/components/(country|bank)-atlas).*';

const CORE: Group[] = [
  code('hindi-font', styles('ui/kit/hindi-font')),
  code('keys', 'ui/shell/(keys|access)'),
  // Small modules that most screens use, such as the loaders of translations. None of them needs
  // the engine's chunks.
  code(
    'basics',
    'app/(state|routes|persistence/marks|run/branch-tree)',
    'ui/(text/(?!history-io/explanation).*|pictures/consistency/text|wording/(outcome-parts|places))',
    'ui/live/(faults/text/amounts|map/run/text/blocks|meters/grade-mark|systems/shown-demo)',
    'ui/(shell/share/text/load|wording/caption-facts)',
    'tools/shared/lanes/text/load',
    'ui/kit/(keys|terms|icons/linearizability|open-system|use-readings)',
    'playground/what-if/safeguards/text',
    'tools/shared/text',
    'whiteboard/(shared|puzzles/text|history/(search-entries|text/load))',
  ),
  ...text(
    'page',
    String.raw`ui/text/(page|grammar|datatypes|[\w-]+\.ts)`,
    'ui/(pictures/diagram|live/systems|text/(flows|safeguard-purposes))',
    'tools/shared/text',
    'course/path',
  ),
  // The only chunk that a user has to wait for after skipping the guided introduction right away.
  code(
    'caption',
    'ui/live/(caption/run-caption|phones/live-phones|map/render/crowd)',
    'ui/(wording/sentence|shell/(preload|toast/notices))',
  ),
  code('signs', 'ui/(kit/drawing|live/map/(render|components/plates)|pictures/proof/proof-layout)'),
  code(
    'opening',
    'playground/opening',
    'ui/(live/verdict|shell/toast/(?!notice-text).*|kit/popup)',
  ),
  // The styles of the playground's first screen. They override some general page and panel styles,
  // so those general styles are in this chunk too. The `kit` chunk imports this chunk.
  code(
    'meters',
    styles(
      'ui/(kit/(page|panel/panel)|live/meters/(dashboard|latency-line|meters)|live/time-line/.*)',
    ),
    styles('ui/live/map/components/map-(crowd|customers|tags)'),
    'ui/live/(choices/controls|map/components/map-tags|meters/use-verdict)',
    'ui/(kit/replaying|wording/latency)',
    // Pages use these too, and must not have to download the `playground` chunk for them.
    'ui/kit/buttons',
    'app/run/(conflict|traffic-levels)',
  ),
  // The rest of the playground's first screen.
  code(
    'playground',
    'ui/live/(meters/dashboard|bar/tools|map/(run/traffic|components/pin-drag))',
    'playground/map-switch(?!-place)',
  ),
  ...text('playground', 'ui/live/(meters|time-line|map/run/text/(?!blocks).*)'),
  // The shared components that pages and panels are built from. The chunk includes the base styles,
  // because they must come earlier in the CSS cascade than the page styles that override them.
  code(
    'kit',
    'ui/kit/(?!chart|commands|geography).*',
    'ui/shell/(panel-words|share/share-link)',
    'app/(player/lesson-placeholder|run/held-code)',
    'tools/shared/(recording-file|use-run-title)',
    'course/(stage/use-subject|systems/(use-)?sampling)',
    'app/jobs',
    'worker/tasks/client',
    'tools/tools-page',
    styles('ui/(?!shell/|pictures/mechanism/(?!lane-)|live/(policy|faults)/).*'),
    styles('(ui/shell/(navigation|share|summary|top)|tools/shared|course/stage)/.*'),
    styles('course/(teach/presenter/presenter(-column)?|systems/story/(stage|summary))'),
  ),
  // Opening, saving and sharing documents, which almost every page does.
  code(
    'documents',
    'app/(persistence/documents|my-work/draft|saved-runs/stored-run)',
    'app/run/(other-payers|systems|tuning)',
    'ui/(live/systems/load-system|wording/problem-text)',
  ),
  code('runs', 'app/lazy-code', 'ui/live/systems/system-words'),
  code('lanes', 'tools/shared/lanes/lanes'),
  code(
    'diagram',
    'ui/pictures/(diagram|quorum-grid/quorum-grid|log-grid/(log-grid|use-available-width))',
  ),
  code('chart', 'ui/kit/chart'),
  code('qr', 'ui/shell/share/share-qr'),
  code('proof', 'ui/(pictures/(consistency|proof/(proof-)?picture)|text/history-io)'),
  code(
    'panels',
    VIEWS,
    PANELS,
    'course/(stage|slides/svg/svg-context)',
    'tools/shared/story-meters',
    String.raw`tools/[\w-]+\.tsx`,
  ),
  code('story', 'playground/share/story'),
  // The translations that several pages share.
  ...text('kit', 'ui/(shell/(share|summary)|text/(panels|problems))', 'tools/shared/lanes'),
  ...text('textbook', 'ui/text/textbook'),
  ...text('panels', 'ui/(?!text/(editor|history-io)).*', 'playground/(inspect|share)', PANELS),
  code('country-atlas', 'ui/(kit/geography|live/map)'),
  code('inspect', 'playground/inspect'),
];

/**
 * The chunks of the three products: whiteboard, course and tools. Within a product, the shared code
 * comes first, then the pages, and last the features that open from those pages.
 */
const PRODUCTS: Group[] = [
  code('whiteboard', 'whiteboard/(?!model|history|systems).*'),
  code('ladder', 'whiteboard/(history|systems)'),

  // The part of the course that _Practice_ needs. It must not import `built-in` or `formats`.
  code(
    'course-base',
    'course/(learn/(interview|learn)-page|lesson/(practice-record|talks|views/lesson-text))',
    'course/(path/(navigation|open-item|use-onward-label)|figure/run/(browser-ports|figure-app|payments))',
    styles('course/lesson/views/learn'),
  ),
  code(
    'course',
    'course/(lesson/(lessons|links|views/(kit|lesson-text|tick|text))|path|questions)',
    'course/(systems/story/(open-system|story)|homework/entries|essay/(prose|text))',
  ),
  code('gallery', 'course/systems/systems-page'),
  code(
    'learn',
    'course/learn/(index|glossary|glossary-page|course|learn-page|work-form|board-stories)',
  ),
  code('library', 'course/learn/library'),
  code('databases', 'course/learn/databases'),
  code('teach', 'course/(teach/teach-page|record/(section|work-form))'),
  code('ask', 'course/(ask|safeguard-answers|(learn|systems)/search-entries)'),
  code('homework', 'course/homework/(?!formats).*'),
  code('figures', 'course/figure/(?!traffic-figures).*'),
  code('practice', 'course/learn/practice'),
  code('cap', 'course/(essay|learn/cap-.*)'),
  code('systems', 'course/systems'),
  code('lesson', 'course/(learn|lesson/views|record|teach)'),

  code('my-work', 'playground/my-work'),
  code('editor', 'playground/editor'),
  code('histories', 'tools/histories/(?!formats|worker).*'),
  code('layout', 'tools/test-layout/(round-trips|open-run/(operate-page|share-content|work-form))'),
  code('laboratory', 'tools/laboratory'),
  code('protocols', 'tools/code/(page|work-form)'),
  code('tools', 'playground', 'tools/(?!code|model).*'),
  code('code', 'tools/code'),

  ...text('ladder', 'whiteboard/(history|systems)'),
  ...text('whiteboard', 'whiteboard'),
  ...text('figures', 'course/figure'),
  ...text('systems', 'course/(content/)?systems'),
  ...text('ask', 'course/ask'),
  ...text('course', 'course/(content/(?!answers/text/scenes).*|lesson|learn/text)'),
  ...text('practice', 'course/(content/answers|learn/practice)'),
  ...text('learn', 'course'),
  // Give `text/operate` its own chunks. Its Hindi files import some labels from its English file,
  // so Hindi users download the English chunk too. If that chunk held other English text, they
  // would download all of it.
  ...text('operate', 'tools/test-layout/text/operate'),
  ...text('layout', 'tools/test-layout'),
  ...text('tools', '.*'),
];

/** All chunk groups in priority order. A module goes to the first group that it fits. */
export const CHUNK_GROUPS: Group[] = [...WORKERS, ...FIRST_LOAD, ...CORE, ...PRODUCTS];
