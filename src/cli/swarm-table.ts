/** `swarm --table`: checks that random runs catch each injected bug, and pass without it. */
import { INJECTABLE_BUGS, profileWithoutBug } from '../engine/internal.ts';
import type { Bug } from '../engine/internal.ts';
import type { CliWords } from './text/index.ts';
import { runSwarmSeeds } from './swarm-runs.ts';
import type { CommandResult } from './usage.ts';

interface Row {
  readonly name: Bug['name'];
  readonly protocol: Bug['protocol'];
  readonly property: string;
  /** The first seed that violates the property (null if none), and the number of seeds tried. */
  readonly seed: number | null;
  readonly tried: number;
  /** Results of the control runs, which have no injected bug: the total, and how many violated a property. */
  readonly sound: { readonly runs: number; readonly broken: number };
}

/** For each bug, reports whether `runs` random runs catch it, and whether control runs without it pass. */
export async function runBugDetectionTable(
  bugs: readonly Bug[],
  from: number,
  runs: number,
  json: boolean,
  words: CliWords,
): Promise<CommandResult> {
  const rows: Row[] = [];
  for (const bug of bugs) rows.push(await rowOf(bug, from, runs));
  const good = rows.every((row) => row.seed !== null && row.sound.broken === 0);
  return {
    text: json ? `${JSON.stringify(rows)}\n` : rows.map((row) => line(row, words)).join(''),
    exitCode: good ? 0 : 1,
    stderr: null,
  };
}

async function rowOf(bug: Bug, firstSeed: number, runs: number): Promise<Row> {
  const { name, protocol, property, profile } = bug;
  const search = await runSwarmSeeds(
    { profile, firstSeed, runs, onlyProperty: property, linksFirstFailure: false },
    true,
  );
  const seed = search.firstFailure?.seed ?? null;
  const control = {
    profile: profileWithoutBug(profile),
    firstSeed: seed ?? firstSeed,
    runs: runs + 1,
    onlyProperty: undefined,
  };
  const clean = await runSwarmSeeds({ ...control, linksFirstFailure: false }, false);
  const broken = clean.safetyViolations + clean.livenessFailures;
  return {
    name,
    protocol,
    property,
    seed,
    tried: search.runs,
    sound: { runs: clean.runs, broken },
  };
}

const NAME_WIDTH = Math.max(...INJECTABLE_BUGS.map(({ name }) => name.length));
const PROPERTY_WIDTH = Math.max(...INJECTABLE_BUGS.map(({ property }) => property.length));

function line(row: Row, { swarm: messages }: CliWords): string {
  const { name, property, seed, tried } = row;
  const found =
    seed === null ? messages.never({ runCount: tried }) : messages.found({ seed, runCount: tried });
  const without = messages.without({
    runCount: row.sound.runs,
    violatingRunCount: row.sound.broken,
  });
  return `${name.padEnd(NAME_WIDTH)}  ${property.padEnd(PROPERTY_WIDTH)}  ${found}; ${without}\n`;
}
