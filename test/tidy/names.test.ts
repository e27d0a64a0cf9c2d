/** What a source may call things by. */
import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../src/', import.meta.url));
/** A protocol's own folder, in the engine or beside what it needs elsewhere. */
const OWN = /(^|\/)(raft|dynamo)\//;
const NAMED = /'(raft|dynamo)'/;
const ASKED = /[!=]== '(cp|ap|tunable)'/;

/** Pages and numbers that nobody outside has. */
const NUMBERED =
  /\b(engine |design |opening )?rules? \d|\bdesign \d|\b(opening|look|truth|house)\.md|\b(checking|truth)[:,]? \d|\((checking|truth):/;

const breaches = (file: string, text: string): string[] =>
  OWN.test(file)
    ? []
    : text
        .split('\n')
        .flatMap((line, at) =>
          NAMED.test(line) || ASKED.test(line) ? [`${file}:${at + 1} ${line.trim()}`] : [],
        );

/** Protocols are known by their records, and what they can do by what those say. */
test('no source outside its folders names a protocol or asks for a mode', () => {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' });
  const sources = files.filter((file) => /\.tsx?$/.test(file));
  expect(sources.length).toBeGreaterThan(500);
  const found = sources.flatMap((file) => breaches(file, readFileSync(`${root}${file}`, 'utf8')));
  expect(found).toEqual([]);
});

test.each([
  ['worker/planted.ts', "if (protocol.name === 'raft') return;", 1],
  ['store/planted.ts', "const votes = mode === 'cp';", 1],
  ['engine/protocol/raft/planted.ts', "if (name !== 'raft') return;", 0],
  ['ui/planted.tsx', "openPanel('tunable')", 0],
])('a planted one is seen: %s', (file, line, count) => {
  expect(breaches(file, line)).toHaveLength(count);
});

test('comments name a rule itself, not its number', () => {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' });
  const numbered = files
    .filter((file) => /\.(tsx?|css|mjs)$/.test(file))
    .filter((file) => NUMBERED.test(readFileSync(`${root}${file}`, 'utf8')));
  expect(numbered).toEqual([]);
  expect(NUMBERED.test('/** Weather (engine rule 4) */')).toBe(true);
  expect(NUMBERED.test('/** Sessions (checking: 4.5) */')).toBe(true);
});
