// @everyday
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';

const SOURCE = join(import.meta.dirname, '../../src');
const TEXT_ATTRIBUTES = new Set(['aria-label', 'title', 'alt', 'placeholder', 'label']);

interface Node {
  readonly type: string;
  readonly value?: unknown;
  readonly name?: { readonly name?: string };
}

function hardcodedText(code: string): string[] {
  const { program, errors } = parseSync('component.tsx', code, { lang: 'tsx' });
  expect(errors).toEqual([]);
  const found: string[] = [];
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(visit);
    else if (typeof value === 'object' && value !== null) {
      const node = value as Node;
      if (node.type === 'JSXText' && /\p{L}/u.test(String(node.value))) {
        found.push(String(node.value).trim());
      }
      if (node.type === 'JSXAttribute' && TEXT_ATTRIBUTES.has(node.name?.name ?? '')) {
        const literal = node.value as Node | null;
        if (literal?.type === 'Literal' && /\p{L}/u.test(String(literal.value))) {
          found.push(String(literal.value));
        }
      }
      Object.values(value).forEach(visit);
    }
  };
  visit(program.body);
  return found;
}

const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.tsx'),
);

describe('the check for hard-coded UI text', () => {
  it('detects hard-coded text in a sample component', () => {
    expect(files.length).toBeGreaterThan(20);
    expect(hardcodedText('const a = <p title="Hello">Pay {n} now</p>;')).toEqual([
      'Hello',
      'Pay',
      'now',
    ]);
  });

  it.each(files)('finds no hard-coded text in %s', (file) => {
    expect(hardcodedText(readFileSync(join(SOURCE, file), 'utf8'))).toEqual([]);
  });
});
