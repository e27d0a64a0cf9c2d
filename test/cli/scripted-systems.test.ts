import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunReport } from '../../src/cli/report.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import { systemsCommand } from '../../src/cli/systems.ts';
import type { CommandResult } from '../../src/cli/usage.ts';
import { BUILT_IN_SYSTEMS } from '../../src/course/content/systems/index.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { scratchFolder } from './scratch.ts';
import { isSmall, sample } from '../tiers.ts';

const { folder } = scratchFolder();

/** Longer run times for the systems in which no request succeeds within the default 5 s. */
const UNTIL: Readonly<Record<string, string>> = { irctc: '7s', ledgers: '70s' };

async function reportUntil(until: string, source: string): Promise<RunReport> {
  const { text } = (await simulateCommand([source, '--until', until, '--json'])) as CommandResult;
  return { ...(JSON.parse(text) as RunReport), wallMs: 0 };
}

const SCRIPTED = BUILT_IN_SYSTEMS.filter(
  ({ scenario, freePlay }) => !freePlay && scenario.timeline[0],
);

test.each(sample(SCRIPTED, ({ scenario }) => isSmall(scenario) || scenario.name === 'irctc'))(
  'the system $scenario.name gives the same run from its name, an exported file or a share link',
  async ({ scenario, readings }) => {
    const reportOf = (source: string) => reportUntil(UNTIL[scenario.name] ?? '5s', source);
    const report = await reportOf(scenario.name.toUpperCase());
    expect(report.operations.ok).toBeGreaterThan(0);
    expect(Object.keys(report.readings)).toEqual(expect.arrayContaining(Object.keys(readings)));

    const path = join(folder, 'system.json');
    writeFileSync(path, ((await systemsCommand([scenario.name, '--print'])) as CommandResult).text);
    const { link: _, ...result } = report;
    expect(await reportOf(path)).toMatchObject(result);

    const link = decodeLink(report.link!);
    expect(link.ok && link.value.run.scenario).toBe(scenario.name);
    expect((await reportOf(report.link!)).traceHash).toBe(report.traceHash);
  },
);
