/**
 * The `systems` command. A system is a scenario modelled on a real service. It comes with claims,
 * each of which gives the expected range of one reading (a named number measured from a run). The
 * command checks those claims by simulation, plays the system's demos (prepared runs), or prints
 * the system as a file.
 */

import { existsSync } from 'node:fs';
import { BUILT_IN_SYSTEMS } from '../course/content/systems/index.ts';
import { loadSystemText } from '../course/content/systems/load-text.ts';
import {
  loadSandboxFor,
  systemOf,
  systemTextInLanguage,
  setupName,
  startingScenario,
} from '../engine/internal.ts';
import type { Claim, NamedReading, SystemRecord, SystemText } from '../engine/internal.ts';
import type { ClaimCheck } from '../course/model.ts';
import { serializeSystemFile } from '../formats/scenario/system-file.ts';
import { LINK_LANGUAGES } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { withDefaultReadingLabels } from '../ui/text/scoreboard.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import { SYSTEMS_DEFINITION, DEFAULT_CLAIM_RUNS } from './definitions/systems.ts';
import { parseChoice } from './options.ts';
import { loadRunFromFile } from './source.ts';
import { STDIN, inputName } from './input.ts';
import { systemListText } from './system-list.ts';
import { demoTranscript } from './system-demos.ts';
import { STARTER_SYSTEM_FILE } from './system-starter.ts';
import { evaluateClaims } from './systems-runs.ts';
import { UsageError } from './usage.ts';
import type { CommandResult } from './usage.ts';

/** One printed row: a claim about the range of a reading, and the measured result. */
interface Row extends Pick<Claim, 'id' | 'range'>, ClaimCheck {
  readonly run: string;
  readonly unit: NamedReading['unit'];
  /** Claimed range for the mean of 100 or more runs, if the claim has one. */
  readonly meanRange?: Claim['mean'];
  readonly system: string;
  readonly runs: number;
  readonly text: string;
}

export const systemsCommand = defineCommand(SYSTEMS_DEFINITION, (input) =>
  input.values.list ? systemListText(input) : runSystems(input),
);

async function runSystems(
  input: CommandInput<typeof SYSTEMS_DEFINITION>,
): Promise<string | CommandResult> {
  const { values, positionals, language, words } = input;
  const [what] = positionals;
  if (values.starter && what !== undefined)
    throw new UsageError(words.usage.notBoth({ option: '--starter', otherOption: what }));
  if (values.starter) return STARTER_SYSTEM_FILE;
  const { runs = values.demos ? 1 : DEFAULT_CLAIM_RUNS, from = 1 } = values;
  const names = BUILT_IN_SYSTEMS.map(({ scenario }) => scenario.name);
  const isFile =
    what !== undefined &&
    !names.includes(what) &&
    (what === STDIN || existsSync(what) || /[./\\]/.test(what));
  const file = isFile ? await loadRunFromFile(what, words) : null;
  const own = file && systemOf(file.run.scenario);
  if (file && !own) throw new UsageError(words.usage.noClaims({ path: inputName(what!) }));
  const requestedName =
    file || what === undefined ? null : parseChoice(words, 'systems', what, names);
  const chosen = own
    ? [own.record]
    : BUILT_IN_SYSTEMS.filter(
        ({ scenario }) => requestedName === null || scenario.name === requestedName,
      );
  const warnings = file?.warnings.map(({ location, text }) =>
    words.warnings.line({ text: location + text }),
  );
  const stderr = warnings?.join('\n') || null;
  const isBuiltIn = !own || own.builtIn !== undefined;
  const textOf = async ({ scenario, text }: SystemRecord, textLanguage: typeof language) =>
    isBuiltIn
      ? loadSystemText(own?.builtIn ?? scenario.name, textLanguage)
      : systemTextInLanguage(text, textLanguage);
  if (values['all-languages'] && !values.print) throw new UsageError(words.usage.printsSystem);
  if (values.print) {
    if (what === undefined) throw new UsageError(words.usage.printsSystem);
    const languages = values['all-languages'] ? LINK_LANGUAGES : [language];
    const texts = languages.map(
      async (textLanguage) => [textLanguage, await textOf(chosen[0]!, textLanguage)] as const,
    );
    const text = chosen[0]!.text ?? (isBuiltIn ? Object.fromEntries(await Promise.all(texts)) : {});
    return {
      text: serializeSystemFile({ ...chosen[0]!, ...(Object.keys(text).length > 0 && { text }) }),
      exitCode: 0,
      stderr,
    };
  }
  if (values.demos) {
    await loadSandboxFor(chosen);
    const texts = await Promise.all(chosen.map((system) => textOf(system, language)));
    const transcripts = chosen.flatMap((system, i) => {
      const input = { system, text: texts[i]!, scenario: startingScenario(system) };
      return Array.from({ length: runs }, (_, run) =>
        demoTranscript({ ...input, seed: from + run }, words),
      );
    });
    const exitCode = transcripts.every(({ isComplete }) => isComplete) ? 0 : 1;
    return { text: transcripts.map(({ text }) => text).join('\n'), exitCode, stderr };
  }
  if (own?.record.claims.length === 0)
    throw new UsageError(words.usage.noClaims({ path: inputName(what!) }));
  const rows: Row[] = [];
  for (const system of chosen) {
    const { name } = system.scenario;
    const text = withDefaultReadingLabels(words, system.readings, await textOf(system, language));
    for (const { claim, evaluation } of await evaluateClaims(system, from, runs)) {
      const { id, range, mean } = claim;
      rows.push({
        system: name,
        id,
        run: setupName(claim),
        text: text[`claim.${id}`] ?? labelOf(claim, text),
        unit: system.readings[claim.reading]!.unit,
        range,
        ...(mean && { meanRange: mean }),
        runs,
        ...evaluation,
      });
    }
  }
  return {
    text: values.json ? `${JSON.stringify(rows)}\n` : formatRows(rows, words),
    exitCode: rows.every(({ holds }) => holds) ? 0 : 1,
    stderr,
  };
}

/**
 * Builds a claim's default label: the name of its `reading`, followed by its strategy and variant
 * in brackets.
 */
function labelOf({ reading, strategy, variant }: Claim, text: SystemText): string {
  const setup = [
    strategy && (text[`choice.${strategy}`] ?? strategy),
    variant && (text[`variant.${variant}`] ?? variant),
  ].filter(Boolean);
  const label = text[`reading.${reading}`] ?? reading;
  return setup.length === 0 ? label : `${label} (${setup.join(', ')})`;
}

const rounded = (value: number): string =>
  new Intl.NumberFormat('en-IN', { maximumFractionDigits: 1 }).format(value);

const PRINTED: Readonly<Record<Row['unit'], (value: number) => string>> = {
  count: rounded,
  rupees: rounded,
  metres: rounded,
  share: (value) => `${rounded(value * 100)} %`,
  // Use four decimals below 0.1 ms, which would otherwise print as 0.
  ms: (value) => `${Math.abs(value) < 0.1 ? Number(value.toFixed(4)) : rounded(value)} ms`,
};

function formatRows(rows: readonly Row[], { systems: messages }: CliWords): string {
  return rows
    .map((row) => {
      const print = (value: number): string =>
        Number.isNaN(value) ? '-' : PRINTED[row.unit](value);
      const [least, most] = row.range.map(print);
      const measured = messages.measured({
        mean: print(row.mean),
        min: print(row.least),
        max: print(row.most),
        runsWithinClaim: String(row.within),
        runCount: String(row.runs),
      });
      const range = least === most ? least! : messages.range({ min: least!, max: most! });
      const [low, high] = row.meanRange?.map(print) ?? [];
      const mean =
        low && high
          ? `, ${messages.onAverage({ range: messages.range({ min: low, max: high }) })}`
          : '';
      return `${row.holds ? messages.holds : messages.fails}  ${row.system}: ${row.text}\n    ${messages.claimed({ range })}${mean}; ${measured}\n`;
    })
    .join('');
}
