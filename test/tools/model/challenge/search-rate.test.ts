/** Every planted bug has a run that shows its harm. `npm run prove` also measures how many the search finds. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { extendFaultFreePeriod } from '../../../../src/tools/model/challenge/calm.ts';
import { playTrial } from '../../../../src/tools/model/challenge/play.ts';
import { RULES_BY_CHALLENGE } from '../../../../src/tools/model/challenge/rules.ts';
import {
  challengeScenario,
  scenarioForBugSearch,
} from '../../../../src/tools/model/challenge/schedules.ts';
import { testAgainstRules } from '../../../../src/tools/model/challenge/search.ts';
import { searchForProtocolBugs, testChallenge } from '../../../../src/tools/model.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { HELD_OUT_BUGS } from './held-out-bugs.ts';
import { HELD_OUT_LIVENESS_BUGS } from './held-out-liveness-bugs.ts';
import { LIVENESS_BUGS } from './liveness-bugs.ts';
import { STALLS } from './stalls.ts';
import { faultyStepsInCause } from './faulty-steps.ts';
import { DEVELOPMENT_BUGS, undeclared } from './planted-bugs.ts';
import type { PlantedBug } from './planted-bugs.ts';
import { runOf } from '../../../engine/protocol/custom/protocols.ts';
import { REPORTED_BUGS } from './reported-bugs.ts';
import { sized } from '../../../tiers.ts';

beforeAll(loadSandbox);

const WITNESSES = JSON.parse(readFileSync(new URL('witnesses.json', import.meta.url), 'utf8'));

const LISTS = { development: [...DEVELOPMENT_BUGS, ...REPORTED_BUGS], 'held out': HELD_OUT_BUGS };
const BUGS = Object.values(LISTS).flat();

test.each(BUGS)(
  'a protocol that $name fails a run which the correct one passes, with a faulty step in its cause',
  ({ name, challenge, source, base }) => {
    const { kind, replicas, isFixed, seed, until, interventions } = WITNESSES[name];
    const scenario = isFixed ? challengeScenario(0) : scenarioForBugSearch(replicas, 0);
    const { searchGoals: goals, properties } = RULES_BY_CHALLENGE[challenge];
    const playedBy = (code: string) =>
      playTrial({
        run: runOf(code, { scenario, seed }),
        steps: [interventions],
        until,
        goals,
        properties,
      });
    const asTested = properties.includes(kind) ? (code: string) => code : undeclared;
    const played = playedBy(asTested(source));
    expect(played.failure?.kind).toBe(kind);
    expect(playedBy(base).failure).toBeUndefined();
    expect(faultyStepsInCause(played, asTested(base))).not.toEqual([]);
  },
);

/** A stage needs the declaration, so bugs in the course's Raft meet its search alone. */
function isFound({ challenge }: PlantedBug, source: string): boolean {
  const input = { custom: { source }, search: {} };
  const steps =
    challenge === 'raft-commit'
      ? searchForProtocolBugs(input)
      : testChallenge({ challenge, ...input });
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

const STALL_WITNESSES = JSON.parse(
  readFileSync(new URL('liveness-witnesses.json', import.meta.url), 'utf8'),
);
const STALL_LISTS = {
  development: [...STALLS, ...LIVENESS_BUGS],
  'held out': HELD_OUT_LIVENESS_BUGS,
};

test.each(Object.values(STALL_LISTS).flat())(
  'a Raft that $name stays stuck where the correct one goes on, with a faulty step in its cause',
  ({ name, challenge, source, base }) => {
    const { replicas, seed, calm, interventions } = STALL_WITNESSES[name];
    const playedBy = (code: string, period) =>
      playTrial({
        run: runOf(code, { scenario: scenarioForBugSearch(replicas, 0), seed }),
        steps: [interventions],
        until: calm.from,
        calm: period,
        goals: [],
        properties: RULES_BY_CHALLENGE[challenge].properties,
      });
    const played = playedBy(source, sized(calm, extendFaultFreePeriod(calm)));
    expect(played.failure?.kind).toBe('stuck');
    const { failure, problem } = playedBy(base, calm);
    expect(failure ?? problem).toBeUndefined();
    expect(faultyStepsInCause(played, base)).not.toEqual([]);
  },
);

// The calms add a quarter, so at this effort the whole search costs what the budget for safety alone does.
test.each(Object.entries(STALL_LISTS))(
  'the calms find nine in ten of the bugs of liveness: %s @prove',
  { timeout: 3_600_000 },
  (list, bugs) => {
    const missed = bugs
      .filter(
        ({ source, challenge }) =>
          [...testAgainstRules(source, RULES_BY_CHALLENGE[challenge], 0, { effort: 0.8 })].at(-1)
            .kind !== 'failed',
      )
      .map(({ name }) => name);
    console.info(
      `liveness, ${list}: ${bugs.length - missed.length} of ${bugs.length}; missed: ${missed.join('; ') || 'none'}`,
    );
    expect(missed.length / bugs.length).toBeLessThanOrEqual(0.1);
  },
);
