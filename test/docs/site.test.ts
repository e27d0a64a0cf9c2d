import { expect, test } from 'vitest';
import { manualFiles } from '../../src/build/manual/files.ts';
import { sourcesIn } from '../../src/build/manual/plugin.ts';
import { root } from '../cli/command.ts';

const SOURCES = sourcesIn(root);

function manualWith(page: string, contents = '- [Page](page.md)') {
  const texts: Record<string, string> = {
    'src/docs/README.md': `# Manual\n\n## Part\n\n${contents}`,
    'src/docs/page.md': `# Page\n\n${page}`,
  };
  return manualFiles({
    pages: ['README.md', 'page.md'],
    read: (path) => (path in texts ? Buffer.from(texts[path]!) : SOURCES.read(path)),
  });
}

test('the built manual has every page, no script, and every file and anchor that it refers to', () => {
  const files = manualFiles(SOURCES);
  const texts = [...files].filter(([name]) => /\.(html|css)$/.test(name));
  expect(texts).toHaveLength(SOURCES.pages.length + 1);
  const dead = texts.flatMap(([name, body]) =>
    Array.from(String(body).matchAll(/(?:href="|src="|url\(')(?!https?:|\.\.\/)([^"']+)/g))
      .map(([, href]) => href!.replace(/^\.\//, 'index.html').split('#'))
      .filter(([file, id]) =>
        id ? !files.get(file || name)?.includes(`id="${id}"`) : !files.has(file!),
      ),
  );
  expect(dead).toEqual([]);
  expect(texts.filter(([, body]) => body.includes('<script'))).toEqual([]);
});

test.each(['gone.md', '#gone', 'README.md#gone', '../README.md', 'gone.webp'])(
  'the build refuses a link to %s',
  (href) => expect(() => manualWith(`[a](${href})`)).toThrow(href),
);

test('the build refuses a page that the contents omit', () => {
  expect(() => manualWith('', '')).toThrow('does not list page.md');
});

test('angle brackets in a page stay text', () => {
  expect(manualWith('Name a <file> here.').get('page.html')).toContain('Name a &lt;file> here.');
});
