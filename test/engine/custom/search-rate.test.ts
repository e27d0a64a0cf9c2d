/** Every planted bug has a run that shows its harm. `npm run prove` also measures how many the search finds. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { play } from '../../../src/engine/challenge/play.ts';
import { RULES } from '../../../src/engine/challenge/rules.ts';
import { challengeScenario, searchScenario } from '../../../src/engine/challenge/schedules.ts';
import { searchProtocol, testChallenge } from '../../../src/engine/internal.ts';
import { loadSandbox } from '../../../src/engine/protocol/custom/load.ts';
import { HELD_OUT_BUGS } from './held-out-bugs.ts';
import { DEVELOPMENT_BUGS, undeclared } from './planted-bugs.ts';
import type { PlantedBug } from './planted-bugs.ts';
import { runOf } from './protocols.ts';
import { REPORTED_BUGS } from './reported-bugs.ts';

beforeAll(loadSandbox);

const WITNESSES = JSON.parse(readFileSync(new URL('witnesses.json', import.meta.url), 'utf8'));

const LISTS = { development: [...DEVELOPMENT_BUGS, ...REPORTED_BUGS], 'held out': HELD_OUT_BUGS };
const BUGS = Object.values(LISTS).flat();

test.each(BUGS)(
  'a protocol that $name fails a run which the correct one passes',
  ({ name, challenge, source, base }) => {
    const { kind, replicas, isFixed, seed, until, interventions } = WITNESSES[name];
    const scenario = isFixed ? challengeScenario(0) : searchScenario(replicas, 0);
    const { searchGoals: goals, properties } = RULES[challenge];
    const failureOf = (code: string) =>
      play({
        run: runOf(code, { scenario, seed }),
        steps: [interventions],
        until,
        goals,
        properties,
      }).failure?.kind;
    expect(failureOf(properties.includes(kind) ? source : undeclared(source))).toBe(kind);
    expect(failureOf(base)).toBeUndefined();
  },
);

/** A stage needs the declaration, so bugs in the course's Raft meet its search alone. */
function isFound({ challenge }: PlantedBug, source: string): boolean {
  const input = { custom: { source }, search: {} };
  const steps =
    challenge === 'raft-commit' ? searchProtocol(input) : testChallenge({ challenge, ...input });
  return [...steps].at(-1).kind === 'failed';
}

/** By source: a register has no declaration, so one search serves both modes. */
const verdicts = new Map<string, boolean>();

function isMissed(bug: PlantedBug, source: string): boolean {
  if (!verdicts.has(source)) verdicts.set(source, isFound(bug, source));
  return !verdicts.get(source);
}

test.each([
  ['with', 0.9, (source: string) => source],
  ['without', 0.75, undeclared],
])(
  '%s the declaration, the search finds %d of the bugs @prove',
  { timeout: 3_600_000 },
  (mode, least, prepare) => {
    const missed: string[] = [];
    for (const [list, bugs] of Object.entries(LISTS)) {
      const names = bugs
        .filter((bug) => isMissed(bug, prepare(bug.source)))
        .map(({ name }) => name);
      const found = `${bugs.length - names.length} of ${bugs.length}`;
      console.info(
        `${list}, ${mode} the declaration: ${found}; missed: ${names.join('; ') || 'none'}`,
      );
      missed.push(...names);
    }
    expect(1 - missed.length / BUGS.length, missed.join('; ')).toBeGreaterThanOrEqual(least);
  },
);
