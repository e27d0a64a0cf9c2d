/**
 * Divides the page's code into few chunks, since each request costs a round trip. A group takes the modules that it
 * matches and all that they import, except what an earlier group took. So a chunk imports only earlier ones.
 */
import type { Rolldown } from 'vite';

type Group = Rolldown.CodeSplittingGroup;

const pathOf = (id: string): string =>
  id.replaceAll('\\', '/').replace(/^.*\/(?=node_modules\/)|^.*\/src\//, '');

const languageOf = (path: string): string | undefined =>
  /^(?!node_modules).*\/(?:all-)?(en|hi|hi-latn)(?:\.(?:ts|json)$|\/)/.exec(path)?.[1];

const code = (name: string, paths: RegExp): Group => ({
  name,
  test: (id) => paths.test(pathOf(id)) && languageOf(pathOf(id)) === undefined,
});

/** A chunk for each language, named `NAME.LANGUAGE`. A changed sentence then costs a reader only that chunk. */
const text = (name: string, paths: RegExp): Group[] =>
  ['en', 'hi-latn', 'hi'].map((language) => ({
    name: `${name}.${language}`,
    test: (id) => paths.test(pathOf(id)) && languageOf(pathOf(id)) === language,
  }));

/** What `main.tsx` imports statically. */
const atStart = (name: string, paths: RegExp): Group => ({
  name,
  test: (id) => paths.test(pathOf(id)),
  tags: ['$initial'],
});

const PLAYGROUND_FEATURES = 'playground|tools|share|compare|faults|settings|timeline|what-if';

export const PAGE_CHUNKS: Group[] = [
  atStart('react', /^node_modules\/(react|react-dom|scheduler)\//),
  atStart('words', /^i18n\//),
  // The engine's entry, the content and d3 are imported at the start, but only the parts that are used belong there.
  atStart('first', /^(?!engine\/|content\/|node_modules\/d3|.*offline\.worker)/),
  code('keys', /^shell\/(keys|access)\//),
  code('names', /^i18n\/(datatypes|consistency)\//),
  ...text('page', /^i18n\/(page|grammar|datatypes|[\w-]+\.ts$)/),
  // Whoever skips the opening at once waits for this alone.
  code('caption', /^wording\/run-caption/),
  code('opening', /^(features\/opening|screen\/(verdict|toast)|kit\/popup|map\/render)\//),
  code('runs', /^app\/lazy-code/),
  code(
    'playground',
    new RegExp(
      `^(kit/(?!hindi-font)|map/(?!atlas|components/(country|bank)-atlas)|wording|content/answers/text|shell/sound|screen/(?!essay|figure)|views/(?!lessons)|features/(${PLAYGROUND_FEATURES})/(?!story/))`,
    ),
  ),
  code('story', /^features\/share\/story\//),
  ...text(
    'playground',
    new RegExp(
      `^(i18n/(?!decide|editor|history-io|homework|operate|survival|challenges|gallery|card)|content/answers|views/(?!lessons)|screen/(map|summary)/|features/(inspect|${PLAYGROUND_FEATURES})/)`,
    ),
  ),
  code('country-atlas', /^map\//),
  code('figures', /^(app|screen|shell)\/figure/),
  ...text('figures', /^screen\/figure\//),
  code('systems', /^features\/systems\//),
  ...text('systems', /^(content\/systems|features\/systems|i18n\/gallery)\//),
  code('inspect', /^features\/inspect\//),
  code(
    'learn',
    /^(views\/lessons|(screen|shell)\/essay|features\/(learn(?!\/lesson\/)|teach|record))\//,
  ),
  code('lesson', /^features\/learn\//),
  ...text('learn', /^(content|views\/lessons|features\/(learn|teach|record)|screen\/essay)\//),
  code('whiteboard', /^features\/whiteboard\//),
  ...text('whiteboard', /^features\/whiteboard\//),
  code('ask', /^features\/(ask|questions)\//),
  ...text('ask', /^features\/ask\//),
  code('tools', /^features\/(?!code|slides)/),
  // Its translations take some labels from the English, which must not bring all the other English along.
  ...text('operate', /^i18n\/operate\//),
  ...text('tools', /./),
  code('code', /^features\/code\//),
];

/** What a worker needs to start compresses better as one chunk, and takes one request. */
export const WORKER_CHUNKS: Group[] = [{ name: 'start', tags: ['$initial'] }];
