import { copyFileSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { parsePublicUrl, publicUrlPlugin } from '../../src/build/public-url.ts';
import { exportCommand } from '../../src/cli/export.ts';
import { root } from './command.ts';
import { scratchFolder } from './scratch.ts';

const { folder } = scratchFolder();
const at = (path: string): string => join(folder, path);
const read = (path: string): string => readFileSync(at(path), 'utf8');
mkdirSync(at('dist/assets'), { recursive: true });
copyFileSync(join(root, 'index.html'), at('dist/index.html'));
writeFileSync(at('dist/sw.js'), 'caches.open("cap-local")');
writeFileSync(at('dist/assets/a.js'), 'script');
const exported = (to: string, ...options: string[]) =>
  exportCommand(at('dist'))([at(to), ...options]);
afterEach(() => vi.unstubAllEnvs());

test.each([
  ['https://example.org', 'https://example.org/'],
  [' HTTPS://Example.org/v1.2\r\n', 'https://example.org/v1.2/'],
  ['http://example.org:81/my "class"/', 'http://example.org:81/my%20%22class%22/'],
  ['https://example.org/cap-local.html', 'https://example.org/cap-local.html'],
  ['example.org/cap', null],
  ['ftp://example.org/', null],
  ['https://example.org/?learn', null],
  ['https://example.org/#1.abc', null],
  ['https://me:secret@example.org/', null],
])('the public address %j is read as %j', (text, url) => {
  expect(parsePublicUrl(text)).toBe(url);
});

test('without a public address, the site is copied unchanged', async () => {
  vi.stubEnv('CAP_LOCAL_URL', '');
  expect(await exported('new/plain')).toContain('--public-url');
  for (const file of ['index.html', 'sw.js', 'assets/a.js'])
    expect(read(`new/plain/${file}`)).toBe(read(`dist/${file}`));
});

test('exporting again with another address updates the page and its service worker, and keeps other files', async () => {
  vi.stubEnv('CAP_LOCAL_URL', 'https://example.org/first');
  await exported('again');
  expect(read('again/index.html')).toContain('"https://example.org/first/preview.png"');
  const worker = read('again/sw.js');
  writeFileSync(at('again/CNAME'), 'example.org');
  await exported('again', '--public-url', 'https://example.org/$&');
  expect(read('again/index.html')).toContain('"public-url" content="https://example.org/$&amp;/"');
  expect(read('again/sw.js')).not.toBe(worker);
  expect(read('again/CNAME')).toBe('example.org');
});

test('a folder that holds another site is refused before anything is written', async () => {
  mkdirSync(at('blog'));
  writeFileSync(at('blog/index.html'), 'mine');
  await expect(exported('blog')).rejects.toThrow('would replace');
  expect(readdirSync(at('blog'))).toEqual(['index.html']);
  await expect(exported('blog/index.html')).rejects.toThrow(/EEXIST|ENOTDIR/);
  expect(read('blog/index.html')).toBe('mine');
});

test('a malformed address stops the export and the build, and names its setting', async () => {
  await expect(exported('bad', '--public-url', 'cap')).rejects.toThrow('--public-url takes');
  vi.stubEnv('CAP_LOCAL_URL', 'cap');
  await expect(exported('bad')).rejects.toThrow('CAP_LOCAL_URL takes');
  expect(() => publicUrlPlugin()).toThrow('CAP_LOCAL_URL must');
});
