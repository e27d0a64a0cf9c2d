/** Layers are enforced by lint and compiler: plant violations in a copy and see red. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const MODEL = 'engine/model.ts';
const DOOR = 'engine/index.ts';
const INTERNAL = 'engine/internal.ts';
const FORMAT = 'engine/format';
const DATA = ['engine/data', 'engine/data/record.ts', 'engine/data/wallet'];
const RECORDS = ['engine/protocol', 'engine/protocol/record.ts'];
const NOTES = ['engine/protocol/raft/messages.ts', 'engine/protocol/dynamo/notes.ts'];
const DELAY = 'engine/kernel/delay.ts';
const KERNEL = ['engine/kernel', DELAY];
/** What scenarios are made of, wherever they lie. */
const SHARED = ['engine/scenario/common.ts', 'engine/scenario/types.ts'];
/** What a protocol may see. */
const OF_PROTOCOLS = [
  MODEL,
  'engine/causality',
  FORMAT,
  ...DATA,
  DELAY,
  'engine/protocol/record.ts',
  'valibot',
];
const CHECKERS = ['engine/checker', 'engine/checker/search', 'engine/checker/weak'];
const OF_SCREEN = [
  INTERNAL,
  'atlas',
  'words',
  'words/inside/en',
  'store/run',
  'view',
  'react',
  'react-dom',
  'zustand/vanilla',
  'd3',
];

/** All that each folder may see of ours, besides itself, and of packages: downwards only. */
const SEES: Readonly<Record<string, readonly string[]>> = {
  'engine/causality': [MODEL],
  'engine/history': [MODEL],
  'engine/checker': [MODEL, 'engine/history'],
  'engine/checker/search': [MODEL, 'engine/history', 'engine/checker'],
  'engine/checker/weak': [MODEL, 'engine/history', 'engine/checker'],
  'engine/kernel': [MODEL],
  'engine/network': [MODEL, ...KERNEL],
  'engine/data': [MODEL],
  'engine/data/wallet': [MODEL, 'engine/data/record.ts'],
  'engine/format': [MODEL, 'valibot'],
  'engine/protocol': [MODEL, FORMAT, ...DATA, ...KERNEL, 'valibot'],
  'engine/protocol/state-machine': OF_PROTOCOLS,
  'engine/protocol/raft': [...OF_PROTOCOLS, 'engine/protocol/state-machine'],
  'engine/protocol/dynamo': [...OF_PROTOCOLS, 'engine/protocol/state-machine'],
  'engine/workload': [MODEL, ...KERNEL, 'engine/history'],
  'engine/measure': [MODEL, 'engine/causality', ...KERNEL, 'engine/history', ...CHECKERS],
  'engine/chronicle': [MODEL, ...KERNEL, 'engine/history', 'engine/measure', ...NOTES],
  'engine/scenario': [
    MODEL,
    ...CHECKERS,
    ...RECORDS,
    'engine/protocol/dynamo/types.ts',
    ...DATA,
    DELAY,
    ...['chronicle', 'format', 'history', 'kernel', 'measure', 'network', 'workload'].map(
      (folder) => `engine/${folder}`,
    ),
    ...['state-machine', 'raft', 'dynamo'].map((folder) => `engine/protocol/${folder}`),
    ...NOTES,
    'valibot',
  ],
  'engine/scenario/library': [MODEL, ...SHARED, 'engine/systems/index.ts'],
  'engine/laboratory': [
    MODEL,
    ...['history', 'measure', 'scenario', 'scenario/library'].map((folder) => `engine/${folder}`),
    ...SHARED,
    'engine/protocol/dynamo/types.ts',
  ],
  'engine/reading': [
    MODEL,
    FORMAT,
    ...DATA,
    ...['history', 'measure', 'scenario', 'scenario/library'].map((folder) => `engine/${folder}`),
    ...SHARED,
    'valibot',
  ],
  'engine/systems': [
    MODEL,
    FORMAT,
    'valibot',
    'engine/reading',
    ...DATA,
    ...['history', 'measure', 'scenario', 'scenario/library'].map((folder) => `engine/${folder}`),
    ...SHARED,
  ],
  'engine/lesson': [
    'engine/reading',
    MODEL,
    FORMAT,
    ...CHECKERS,
    ...['history', 'measure', 'scenario', 'scenario/library'].map((folder) => `engine/${folder}`),
    ...SHARED,
    'valibot',
  ],
  'engine/a-new-folder': [],
  atlas: ['topojson-client'],
  share: [DOOR, 'fflate'],
  words: [],
  'words/inside/en': [],
  records: [DOOR, 'jsonc-parser'],
  files: [DOOR, INTERNAL, 'jsonc-parser'],
  'worker/run': [DOOR, INTERNAL, 'files', 'records'],
  'store/run': [DOOR, INTERNAL, 'files', 'share', 'worker/run', 'zustand/vanilla'],
  view: ['atlas', 'd3', 'topojson-client'],
  'ui/map': OF_SCREEN,
  'ui/panels/time': OF_SCREEN,
  cli: [
    DOOR,
    INTERNAL,
    'files',
    'records',
    'share',
    'words',
    'words/inside/en',
    'node:fs',
    '@valibot/to-json-schema',
  ],
  'cli/bench': [DOOR, INTERNAL, 'records', 'share', 'words', 'words/inside/en', 'node:fs'],
  build: ['node:fs'],
  'a-new-layer': [],
};
const FOLDERS = Object.keys(SEES);
const TARGETS = [...new Set([...FOLDERS, ...Object.values(SEES).flat()])];

const root = fileURLToPath(new URL('../../', import.meta.url));
let copy = '';

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), 'cap-local-tidy-'));
  for (const file of ['.oxlintrc.json', 'tsconfig.json', 'src/engine/tsconfig.json']) {
    mkdirSync(dirname(join(copy, file)), { recursive: true });
    copyFileSync(join(root, file), join(copy, file));
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
});

afterAll(() => rmSync(copy, { recursive: true, force: true }));

function plant(file: string, text: string): void {
  mkdirSync(dirname(join(copy, file)), { recursive: true });
  writeFileSync(join(copy, file), text);
}

interface Finding {
  readonly code: string;
  readonly filename: string;
  readonly labels: readonly { readonly span: { readonly line: number } }[];
}

/** Lints planted files, all by one call, and takes them away again. */
function lint(files: Readonly<Record<string, string>>): (file: string, line: number) => string[] {
  for (const [file, text] of Object.entries(files)) plant(`src/${file}`, text);
  const { stdout } = spawnSync(join(root, 'node_modules/.bin/oxlint'), ['-f', 'json', 'src'], {
    cwd: copy,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  for (const file of Object.keys(files)) rmSync(join(copy, 'src', file));
  const { diagnostics } = JSON.parse(stdout) as { readonly diagnostics: readonly Finding[] };
  return (file, line) =>
    diagnostics
      .filter(({ filename }) => filename === `src/${file}`)
      .filter(({ labels }) => labels[0]?.span.line === line)
      .map(({ code }) => code);
}

const IMPORT = 'eslint(no-restricted-imports)';
const layerOf = (path: string): string => path.split('/')[0]!;

/** How a file of `folder` names a target: a package by its name, a folder by a file in it. */
function named(folder: string, target: string): string {
  if (!FOLDERS.some((other) => layerOf(other) === layerOf(target))) return target;
  const file = target.endsWith('.ts') ? target : `${target}/other.ts`;
  return posix.relative(folder, file);
}

/** Own files are no question; outside the engine a layer is one, however many folders it has. */
const own = (folder: string, target: string): boolean =>
  `${target}/`.startsWith(`${folder}/`) ||
  (layerOf(folder) !== 'engine' && layerOf(folder) === layerOf(target));

const asked = (folder: string): readonly string[] => TARGETS.filter((to) => !own(folder, to));

describe('lint sees', () => {
  let codes: ReturnType<typeof lint>;
  beforeAll(() => {
    const every = FOLDERS.map((folder) => [
      `${folder}/planted.ts`,
      asked(folder)
        .map((to, at) => `import { x as x${at} } from '${named(folder, to)}';`)
        .join('\n'),
    ]);
    codes = lint(Object.fromEntries(every));
  });

  test.each(FOLDERS)('%s sees what it may, and nothing else', (folder) => {
    const green = asked(folder).filter(
      (_, at) => !codes(`${folder}/planted.ts`, at + 1).includes(IMPORT),
    );
    expect(green.toSorted()).toEqual(SEES[folder]!.toSorted());
  });

  test('an import in whatever form', () => {
    const lines = [
      `import type { X } from '../kernel/x.ts';`,
      `import { type Y } from '../kernel/x.ts';`,
      `import * as kernel from '../kernel/x.ts';`,
      `import '../kernel/x.ts';`,
      `export { z } from '../kernel/x.ts';`,
      `export type * from '../kernel/x.ts';`,
      `export const later = () => import('../kernel/x.ts');`,
    ];
    const seen = lint({ 'engine/checker/planted.ts': lines.join('\n') });
    expect(
      lines.filter((_, at) => !seen('engine/checker/planted.ts', at + 1).includes(IMPORT)),
    ).toEqual([]);
  });

  test('a scenario of a system below those that are built in, which hold it', () => {
    const files = {
      './people.ts': true,
      '../../model.ts': true,
      '../../scenario/common.ts': true,
      '../../scenario/types.ts': true,
      './claims.ts': false,
      '../system.ts': false,
      '../../scenario/settings.ts': false,
      '../../scenario/library/index.ts': false,
    };
    const lines = Object.keys(files).map((file, at) => `import { x as x${at} } from '${file}';`);
    for (const file of ['people', 'scenario']) {
      const planted = `engine/systems/planted/${file}.ts`;
      const seen = lint({ [planted]: lines.join('\n') });
      const green = lines.map((_, at) => !seen(planted, at + 1).includes(IMPORT));
      expect(green).toEqual(Object.values(files));
    }
  });

  test('that the screen takes types of the engine, by its door, and no more', () => {
    const lines = [
      `import type { X } from '../../engine/index.ts';`,
      `import { y } from '../../engine/index.ts';`,
      `import type { Z } from '../../engine/kernel/z.ts';`,
    ];
    const seen = lint({ 'ui/map/planted.ts': lines.join('\n') });
    const red = lines.map((_, at) => seen('ui/map/planted.ts', at + 1).includes(IMPORT));
    expect(red).toEqual([false, true, true]);
  });

  test.each([
    ['dice', 'Math.random()', 'no-restricted-properties'],
    ['inexact arithmetic', 'Math.exp(1)', 'no-restricted-properties'],
    ['a clock', 'Date.now()', 'no-restricted-globals'],
    ['a way round', 'globalThis', 'no-restricted-globals'],
  ])('%s in the engine', (_, expression, rule) => {
    const file = 'engine/kernel/planted.ts';
    const seen = lint({ [file]: `export const planted = ${expression};\n` });
    expect(seen(file, 1)).toContain(`eslint(${rule})`);
  });

  test('nothing wrong with an honest file', () => {
    const file = 'engine/kernel/planted.ts';
    const seen = lint({
      [file]: `import type { Micros } from '../model.ts';\nexport const planted: Micros = 1;\n`,
    });
    expect([...seen(file, 1), ...seen(file, 2)]).toEqual([]);
  });
});

describe('the compiler sees', () => {
  function compileEngine(): string {
    const { stdout, status } = spawnSync(
      join(root, 'node_modules/.bin/tsc'),
      ['-p', 'src/engine'],
      { cwd: copy, encoding: 'utf8' },
    );
    return status === 0 ? 'green' : stdout;
  }

  test.each(['document', 'performance', 'setTimeout', 'process'])('%s in the engine', (name) => {
    plant('src/engine/kernel/planted.ts', `export const planted = ${name};\n`);
    expect(compileEngine()).toContain(`Cannot find name '${name}'`);
  });

  test('nothing wrong with an honest file', () => {
    plant('src/engine/kernel/planted.ts', `export const planted = 1;\n`);
    expect(compileEngine()).toBe('green');
  });
});
