import { expect, test } from 'vitest';
import { changedFiles, planOfChanges } from './changed.mjs';
import { browserFiles, vitestFiles } from './process.mjs';

const planOf = (...changed: string[]) => planOfChanges(changed, vitestFiles(), browserFiles());

/** The test files that run whatever they import. */
const certain = (plan): string[] =>
  plan.vitest.flatMap(({ files, related }) => (related ? [] : files));

test.each([
  ['src/engine/protocol/raft/log.ts', 'test/cli/help.test.ts'],
  ['src/cli/grade.ts', 'test/cli/grade.test.ts'],
  ['src/docs/operate.md', 'test/docs/pages.test.ts'],
  ['src/i18n/dashboard/hi.ts', 'test/architecture/hindi.test.ts'],
  ['test/trace/raft/election.txt', 'test/trace/raft.test.ts'],
  ['package-lock.json', 'test/trace/raft.test.ts'],
])('a change to %s runs %s, which depends on it without importing it', (changed, file) => {
  expect(certain(planOf(changed))).toContain(file);
});

test.each([
  ['src/screen/bar/bar.tsx', 'test/screen/controls.test.tsx', 'test/app/back.test.ts'],
  ['src/engine/measure/outages.ts', 'test/engine/outages.test.ts', 'test/engine/chains.test.ts'],
])(
  'a change to %s reaches %s beside it, although `npm test` does not run it',
  (changed, near, far) => {
    const files = planOf(changed).vitest.flatMap((run) => run.files);
    expect(files).toContain(near);
    expect(files).not.toContain(far);
  },
);

test('a changed test file runs first and whole', () => {
  const [first] = planOf('test/docs/commands.test.ts').vitest;
  expect(first.files).toEqual(['test/docs/commands.test.ts']);
  expect(first.titles).toBeUndefined();
});

test('a change to the page runs the browser walks, and a change to a document does not', () => {
  expect(planOf('src/kit/tokens.css')).toMatchObject({ build: true, browsers: [{}] });
  expect(planOf('test/README.md')).toMatchObject({ build: false, browsers: [] });
});

test('an unknown commit is not taken for "nothing changed"', () => {
  expect(changedFiles('no-such-commit')).toBeNull();
});
