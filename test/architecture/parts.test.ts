import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../cli/command.ts';
import { shellOrThrow, shell } from '../cli/shell.ts';
import { PARTS, REMAINING, everything, filesOf } from '../parts.mjs';

const parts = Object.values(PARTS);

test.each(['any title', 'any title @ci', 'a group @ci any title', 'any title @prove'])(
  '`.ci/run` runs the Vitest test “%s” exactly once',
  (title) => {
    const steps = [everything(false), REMAINING].map(({ vitest }) => vitest!);
    expect(
      steps.filter(({ paths, titles }) => !paths && new RegExp(titles!).test(title)),
    ).toHaveLength(1);
  },
);

test('every step of the full test suite (`npm run prove`) can be selected with some `--part` value', () => {
  expect(new Set(parts.flatMap(Object.keys))).toEqual(new Set(Object.keys(everything(true))));
});

test('when the full test suite is split with `--part`, every Vitest test runs in exactly one part', async () => {
  const listed: { file: string }[] = JSON.parse(
    await shellOrThrow('node_modules/.bin/vitest list --filesOnly --json', root),
  );
  const files = listed.map(({ file }) => relative(root, file));
  expect(files.length).toBeGreaterThan(300);
  const chosen = parts.flatMap(({ vitest }) =>
    vitest ? [{ own: filesOf(vitest.paths!, files), titles: new RegExp(vitest.titles ?? '') }] : [],
  );
  // No part may have an empty file list, which Vitest would treat as "all files".
  expect(chosen.filter(({ own }) => own.length === 0)).toEqual([]);
  for (const title of ['no-dedupe is found', 'pbs-ssd fits', 'any other title']) {
    // Matches by path substring, as Vitest does.
    const times = (file: string): number =>
      chosen.filter(
        ({ own, titles }) => titles.test(title) && own.some((name) => file.includes(name)),
      ).length;
    expect(files.filter((file) => times(file) !== 1)).toEqual([]);
  }
});

test('when the full test suite is split with `--part`, each seed of the randomized tests runs in exactly one part', () => {
  let next = 0;
  for (const { skip, runs } of parts.flatMap(({ swarm }) => swarm ?? [])) {
    expect(skip).toBe(next);
    next += runs;
  }
  expect(next).toBe(everything(true).swarm!.runs);
});

test('splitting the test suite with `--part` runs every shard of each browser test file exactly once', () => {
  const files = readdirSync(join(root, 'test/e2e'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(spec|test)\./.test(name))
    .map((name) => `test/e2e/${name}`);
  expect(files.filter((file) => !file.endsWith('.spec.ts'))).toEqual([]);
  const sharded = parts.flatMap(({ build, browsers }) =>
    browsers ? [{ build, shard: browsers.shard, own: filesOf(browsers.paths!, files) }] : [],
  );
  expect(sharded.filter(({ build, own }) => !build || own.length === 0)).toEqual([]);
  for (const file of files) {
    const shards = sharded.filter(({ own }) => own.includes(file)).map(({ shard }) => shard);
    expect(shards.length, file).toBeGreaterThan(0);
    expect(shards, file).toEqual(shards.map((_, i) => `${i + 1}/${shards.length}`));
  }
});

test('`npm run prove` lists the valid --part names when given --list or an unknown --part', async () => {
  const listing = await shellOrThrow('node test/run.mjs --prove --list', root);
  expect(listing.match(/^\S+/gm)).toEqual(Object.keys(PARTS));
  expect(await shell('node test/run.mjs --prove --part swam', root)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(listing),
  });
});
