import {
  DEFAULT_PROFILE,
  INJECTABLE_BUGS,
  modesOfProtocol,
  profileWithoutBug,
  PAXOS_PROFILE,
  loadSandboxFor,
} from '../engine/internal.ts';
import { SWARM_PROPERTIES, findCounterexample, profileForCustomProtocol } from '../tools/model.ts';
import type { Run, Scenario, Language } from '../engine/internal.ts';
import type { CliWords } from './text/index.ts';
import { searchScenarioForFailures } from './break.ts';
import { defineCommand } from './define-command.ts';
import type { CommandInput } from './define-command.ts';
import {
  RANDOM_SYSTEM_OPTIONS,
  SWARM_DEFINITION,
  SWARM_PROTOCOLS,
  DEFAULT_SWARM_RUNS,
  DEFAULT_BUG_TABLE_RUNS,
} from './definitions/swarm.ts';
import { parseChoice } from './options.ts';
import { shareLinkLines } from './link-lines.ts';
import { brokenInvariantLines, runSwarmSeeds } from './swarm-runs.ts';
import type { SwarmResult } from './swarm-runs.ts';
import { runBugDetectionTable } from './swarm-table.ts';
import { UsageError, withPlainSpaces } from './usage.ts';
import type { CommandResult } from './usage.ts';
import { readProtocolSource } from './protocol-file.ts';
import { failureLines } from './protocol-test-text.ts';
import { parseEffortOption, testProtocol } from './protocol-test.ts';

const BUG_NAMES = INJECTABLE_BUGS.map(({ name }) => name);

export const swarmCommand = defineCommand(SWARM_DEFINITION, runSwarm);

async function runSwarm({
  values,
  language,
  words,
}: CommandInput<typeof SWARM_DEFINITION>): Promise<string | CommandResult> {
  const isGiven = (name: string): boolean => name in values;
  const file = /[./\\]|^-$/.test(values.protocol ?? '') ? values.protocol : undefined;
  if (file) {
    const other = RANDOM_SYSTEM_OPTIONS.find(isGiven);
    const option = `--protocol ${file}`;
    if (other) throw new UsageError(words.usage.notBoth({ option, otherOption: `--${other}` }));
  } else if (isGiven('scenario') && isGiven('protocol'))
    throw new UsageError(words.usage.notBoth({ option: '--scenario', otherOption: '--protocol' }));
  checkSearchOptions(values, file, words);
  if (values.scenario !== undefined)
    return searchScenarioForFailures(values.scenario, values, language);
  const lone = ['goal', 'mode', 'strategy', 'set', 'as-shipped'].find(isGiven);
  if (lone)
    throw new UsageError(words.usage.needs({ option: `--${lone}`, otherOption: '--scenario' }));
  const json = values.json ?? false;
  if (values['list-bugs']) return listed(bugs(words), json);
  if (values['list-promises']) return listed(properties(words), json);
  const { runs = values.table ? DEFAULT_BUG_TABLE_RUNS : DEFAULT_SWARM_RUNS, from: firstSeed = 1 } =
    values;
  if (file && values.search) {
    const search = { seed: firstSeed, effort: parseEffortOption(words, values.effort) };
    return testProtocol(
      { custom: { source: await readProtocolSource(file, words) }, search },
      language,
      json,
    );
  }
  const named = values.bug && parseChoice(words, '--bug', values.bug, BUG_NAMES);
  const protocol =
    !file && values.protocol && parseChoice(words, '--protocol', values.protocol, SWARM_PROTOCOLS);
  const bug = INJECTABLE_BUGS.find(({ name }) => name === named);
  if (bug && protocol && bug.protocol !== protocol) {
    throw new UsageError(words.swarm.otherProtocol({ bug: bug.name, protocol: bug.protocol }));
  }
  if (values.table) {
    const bugs = INJECTABLE_BUGS.filter(
      (candidate) => (!bug || candidate === bug) && (!protocol || candidate.protocol === protocol),
    );
    return runBugDetectionTable(bugs, firstSeed, runs, json, words);
  }
  // Use the bug's `profile`, which selects the faults that best expose the bug. `--sound` is the
  // control experiment: it injects the same faults, but not the bug.
  const injectBug = bug !== undefined && !values.sound;
  const usual = values.serial ? PAXOS_PROFILE : DEFAULT_PROFILE;
  const aimed = injectBug ? bug.profile : profileWithoutBug(bug?.profile ?? usual);
  const modes = protocol ? modesOfProtocol(protocol) : aimed.modes;
  const onlyProperty = injectBug ? bug.property : undefined;
  const request = {
    profile: file
      ? profileForCustomProtocol(await readProtocolSource(file, words))
      : { ...aimed, modes },
    firstSeed,
    runs,
    onlyProperty,
    linksFirstFailure: true,
  };
  await loadSandboxFor(request);
  const { shrunk, ...result } = await runSwarmSeeds(request, injectBug && !values.all);
  const details = file && shrunk && !json ? await shrunkLines(shrunk, language) : [];
  return {
    text: json ? `${JSON.stringify(result)}\n` : formatResult(result, details, words),
    exitCode: result.firstFailure ? 1 : 0,
    stderr: null,
  };
}

function checkSearchOptions(
  { search, effort }: CommandInput<typeof SWARM_DEFINITION>['values'],
  file: string | undefined,
  { usage }: CliWords,
): void {
  if (effort !== undefined && !search)
    throw new UsageError(usage.needs({ option: '--effort', otherOption: '--search' }));
  if (search && !file)
    throw new UsageError(usage.needs({ option: '--search', otherOption: '--protocol FILE.js' }));
}

/**
 * Returns lines that explain the linearizability violation in a run that was shrunk to its
 * essential faults. The list is empty if the run failed for another reason, such as a system that
 * does not recover.
 */
async function shrunkLines(run: Run, language: Language): Promise<string[]> {
  const failure = findCounterexample(run);
  if (!failure) return [];
  // A random run keeps its faults in the scenario's timeline, but `failureLines` looks for them in
  // `interventions`. Copy them there.
  const interventions = (run.scenario as Scenario).timeline;
  const failing = { ...failure, run: { ...run, interventions } };
  return ['', ...(await failureLines(language, failing, failure)), ''].map(withPlainSpaces);
}

interface Listed {
  readonly name: string;
  readonly protocol: string;
  readonly text: string;
}

const bugs = ({ bugs: mistakes }: CliWords) =>
  INJECTABLE_BUGS.map(({ name, protocol, property }) => ({
    name,
    protocol,
    promise: property,
    text: mistakes.list[name].text,
  }));

const properties = ({ bugs: messages }: CliWords) =>
  SWARM_PROPERTIES.map(({ name, protocol, kind }) => ({
    name,
    protocol,
    kind,
    text: messages.promises[name as keyof typeof messages.promises],
  }));

function listed(items: readonly Listed[], json: boolean): string {
  if (json) return `${JSON.stringify(items)}\n`;
  const width = Math.max(...items.map(({ name }) => name.length));
  return items
    .map(({ name, protocol, text }) => `${name.padEnd(width)}  ${protocol.padEnd(10)}  ${text}\n`)
    .join('');
}

function formatResult(result: SwarmResult, details: readonly string[], words: CliWords): string {
  const { swarm: messages, bugs: mistakes } = words;
  const { runs, safetyViolations, livenessFailures, wallMs, firstFailure } = result;
  const lines = [
    messages.result({
      runCount: String(runs),
      safetyViolationCount: String(safetyViolations),
      livenessViolationCount: String(livenessFailures),
      wallSeconds: (wallMs / 1000).toFixed(1),
    }),
  ];
  if (firstFailure) {
    const { seed, property, link, assertion } = firstFailure;
    const violationText = mistakes.promises[property as keyof typeof mistakes.promises];
    lines.push(
      ...(assertion
        ? brokenInvariantLines(assertion, words)
        : [messages.first({ seed: String(seed), invariantName: property, violationText })]),
      ...details,
      ...shareLinkLines(link, words),
    );
  }
  return `${lines.join('\n')}\n`;
}
