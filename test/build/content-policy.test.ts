// @everyday
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { buildContentPolicy, insertContentPolicy } from '../../src/build/content-policy.ts';

const page = (body: string, head = ''): string =>
  `<!doctype html><head>\n    <meta charset="utf-8" />\n${head}</head><body>${body}</body>`;

const allowed = (html: string, directive: string, singleFile = false): readonly string[] =>
  buildContentPolicy(html, singleFile)
    .split('; ')
    .map((one) => one.split(' '))
    .find(([name]) => name === directive)
    ?.slice(1) ?? [];

const hash = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

test('a page with CRLF line endings gets the hash of what the browser’s parser reads', () => {
  const script = '<script>\nlet a;\n</script>';
  expect(allowed(page(script.replaceAll('\n', '\r\n')), 'script-src')).toEqual(
    allowed(page(script), 'script-src'),
  );
});

describe('the Content Security Policy of a built page', () => {
  const html = page('<script type="module" src="./a.js"></script>', '<script>let ₹;\n</script>');

  test('allows each inline script and style by the hash of its exact bytes', () => {
    expect(allowed(html, 'script-src')).toEqual(["'self'", hash('let ₹;\n')]);
    expect(allowed(page('', '<style>p{}</style>'), 'style-src', true)).toEqual([hash('p{}')]);
  });

  test('has no unsafe-* keyword, host or wildcard, but the single file’s workers may compile WebAssembly', () => {
    for (const singleFile of [true, false]) {
      expect(buildContentPolicy(html, singleFile).match(/[\w-]*unsafe[\w-]*|https?:|\*/g)).toEqual(
        singleFile ? ['wasm-unsafe-eval'] : null,
      );
      expect(buildContentPolicy(html, singleFile)).toMatch(/^default-src '(self|none)'; /);
    }
  });

  test('is inserted right after the charset tag, before any content', () => {
    expect(insertContentPolicy(html, false)).toMatch(
      /^<!doctype html><head>\s*<meta charset[^>]*>\s*<meta http-equiv/,
    );
  });

  test.each(['<p style="color: red">', '<p class="a" onclick="x()">', '<svg\n  onload="x()">'])(
    'the build fails on an inline attribute that the policy would block: %s',
    (tag) => {
      expect(() => insertContentPolicy(page(tag), false)).toThrow(/would ignore/);
    },
  );

  test('the build does not fail on text that only looks like an inline style or event handler', () => {
    const text = '<p data-style="a" aria-label="one = two">style="x" onclick="y"</p>';
    expect(insertContentPolicy(page(text, '<script>"<p style=1>"</script>'), true)).toContain(text);
  });
});
