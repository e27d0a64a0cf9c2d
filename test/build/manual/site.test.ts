import { describe, expect, test } from 'vitest';
import { buildManualFiles } from '../../../src/build/manual/files.ts';
import { readManualSources } from '../../../src/build/manual/plugin.ts';
import { createManualSearch } from '../../../src/build/manual/search/finder.ts';
import { passagesOf } from '../../../src/build/manual/search/passages.ts';
import { generateManualSections } from '../../../src/cli/reference/index.ts';
import { root } from '../../cli/command.ts';

const SOURCES = readManualSources(root, generateManualSections());

function manualWith(page: string, contents = '- [Page](page.md)') {
  const texts: Record<string, string> = {
    'src/docs/README.md': `# Manual\n\n## Part\n\n${contents}`,
    'src/docs/page.md': `# Page\n\n${page}`,
  };
  return buildManualFiles({
    generated: {},
    moves: {},
    pages: ['README.md', 'page.md'],
    read: (path) => (path in texts ? Buffer.from(texts[path]!) : SOURCES.read(path)),
  });
}

test('the built manual has every page, only its own two scripts, and every file and anchor that it refers to', () => {
  const files = buildManualFiles(SOURCES)
    .set('search.js', 'The plugin bundles it.')
    .set('moved.js', 'This too.');
  const texts = [...files].filter(([name]) => /\.(html|css)$/.test(name));
  const gone = Object.values(SOURCES.moves).filter((anchors) => '' in anchors);
  expect(texts).toHaveLength(SOURCES.pages.length + gone.length + 1);
  const dead = texts.flatMap(([name, body]) =>
    Array.from(String(body).matchAll(/(?:href="|src="|url\(')(?!https?:|\.\.\/)([^"']+)/g))
      .map(([, href]) => href!.replace(/^\.\//, 'index.html').split('#'))
      .filter(([file, id]) =>
        id ? !files.get(file || name)?.includes(`id="${id}"`) : !files.has(file!),
      ),
  );
  expect(dead).toEqual([]);
  const scripts = texts.flatMap(([, body]) => String(body).match(/<script.*/g) ?? []);
  expect(new Set(scripts)).toEqual(
    new Set(['search', 'moved'].map((name) => `<script type="module" src="${name}.js"></script>`)),
  );
});

test.each(['gone.md', '#gone', 'README.md#gone', '../../README.md', 'gone.webp'])(
  'the build refuses a link to %s',
  (href) => expect(() => manualWith(`[a](${href})`)).toThrow(href),
);

test('the build refuses a page that the contents omit', () => {
  expect(() => manualWith('', '')).toThrow('does not list page.md');
});

test('the build refuses a part that nothing generates', () => {
  expect(() => manualWith('<!-- generated: gone -->')).toThrow('Nothing generates gone');
});

test.each(['1b45c7b0a', '3ac960a0f', '9108219be', 'ea1cbd0e4', '9bbed7905'])(
  'every page and anchor of release %s still exists, or leads on',
  (release) => {
    const files = buildManualFiles(SOURCES);
    const released: Record<string, string[]> = JSON.parse(
      String(SOURCES.read(`test/released/${release}/manual.json`)),
    );
    const lost = Object.entries(released).flatMap(([page, anchors]) =>
      anchors
        .filter(
          (anchor) =>
            !new RegExp(` id="${anchor}"|data-moved="(${anchor})?"`).test(String(files.get(page))),
        )
        .map((anchor) => `${page}#${anchor}`),
    );
    expect(lost).toEqual([]);
  },
);

test('no address that exists is redirected', () => {
  for (const body of buildManualFiles(SOURCES).values()) {
    for (const [, anchor] of String(body).matchAll(/data-moved="(.*?)"/g))
      expect(body).not.toContain(anchor ? ` id="${anchor}"` : '<main>');
  }
});

test('angle brackets in a page stay text', () => {
  expect(manualWith('Name a <file> here.').get('page.html')).toContain('Name a &lt;file> here.');
});

describe('the search', () => {
  const passagesIn = (files: ReturnType<typeof buildManualFiles>) =>
    Array.from(
      String(files.get('index.html'))
        .split('<nav class="contents"')[1]!
        .matchAll(/href="([^"#]*)"/g),
      ([, href]) => passagesOf(href!, String(files.get(href!))),
    ).flat();
  const files = buildManualFiles(SOURCES);
  const find = createManualSearch(passagesIn(files));

  test.each([
    ['homework', 'teaching.html#homework'],
    ['Raft settings', 'scenario-fields.html#raft-settings'],
    ['stickyLeader', 'scenario-fields.html#raft-settings'],
    ['`snapshotaft', 'scenario-fields.html#raft-settings'],
    ['clasic scenes', 'models.html#classic-scenes'],
    ['  SWITCHING   mode ', 'models.html#switching-mode'],
    ['one-way cut', 'scenarios.html#a-one-way-cut'],
  ])('for “%s” leads first to %s', (query, href) => expect(find(query)[0]?.href).toBe(href));

  test.each(['', '(*[', 'raft zzzzqqq', 'href'])('finds nothing for “%s”', (query) =>
    expect(find(query)).toEqual([]),
  );

  test('puts a phrase before its scattered words, and quotes it', () => {
    expect(find('read repair')[0]!.excerpt[1]).toMatch(/^read repair$/i);
  });

  test('covers every page, and leads only to anchors that exist', () => {
    const targets = passagesIn(files).map(({ href }) => href.split('#'));
    expect(new Set(targets.map(([file]) => file)).size).toBe(SOURCES.pages.length - 1);
    expect(targets.filter(([file, id]) => id && !files.get(file!)!.includes(`id="${id}"`))).toEqual(
      [],
    );
  });

  test('quotes the text around the match as it is written', () => {
    const page = '## Part\n\n| A | B |\n| - | - |\n| Name a <file> | & `"मुंबई"` here |';
    expect(createManualSearch(passagesIn(manualWith(page)))('मुंबई')).toMatchObject([
      { href: 'page.html#part', excerpt: ['A B Name a <file> & "', 'मुंबई', '" here'] },
    ]);
  });
});
