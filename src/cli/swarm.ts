/** `swarm`: random runs with random trouble, each held against what it promises. */
import { parseArgs } from 'node:util';
import { ANYTHING, BUGS, MODES, PROMISES, modesOf, ruleOf, sound } from '../engine/index.ts';
import { CLI_WORDS } from '../words/cli/index.ts';
import type { CliWords } from '../words/cli/index.ts';
import { choice, languageOf, optionError, whole } from './options.ts';
import { swarmOf } from './swarm-runs.ts';
import type { Swarmed } from './swarm-runs.ts';
import { table } from './swarm-table.ts';
import { NPM_RUN, UsageError } from './usage.ts';
import type { Finding, Invocation } from './usage.ts';

export const swarmUsage = (invocation: Invocation): string =>
  `${invocation('swarm')} [--runs N] [--from SEED] [--protocol raft|dynamo] [--bug NAME] [--sound] [--all] ` +
  '[--table] [--list-bugs] [--list-promises] [--json] [--lang en|hi-Latn|hi] [--help]';

const RUNS = 1000;
/** What a mistake may take to be found, and how often it is looked for where it is not. */
const TABLE_RUNS = 2000;
const RUNS_MAX = 10_000_000;
const PROTOCOLS = [...new Set(MODES.map((mode) => ruleOf(mode).protocol))];

export async function swarm(
  argv: readonly string[],
  invocation = NPM_RUN,
): Promise<string | Finding> {
  const language = languageOf(argv);
  const words = CLI_WORDS[language];
  const values = parsed(argv, words);
  choice(words, '--lang', values.lang ?? language, Object.keys(CLI_WORDS));
  if (values.help) return `${swarmUsage(invocation)}\n`;
  const json = values.json ?? false;
  if (values['list-bugs']) return listed(bugs(words), json);
  if (values['list-promises']) return listed(promises(words), json);
  const runs = whole(
    words,
    '--runs',
    values.runs ?? String(values.table ? TABLE_RUNS : RUNS),
    1,
    RUNS_MAX,
  );
  const from = whole(words, '--from', values.from ?? '1', 0, Number.MAX_SAFE_INTEGER - runs);
  const named =
    values.bug &&
    choice(
      words,
      '--bug',
      values.bug,
      BUGS.map(({ name }) => name),
    );
  const protocol = values.protocol && choice(words, '--protocol', values.protocol, PROTOCOLS);
  const bug = BUGS.find(({ name }) => name === named);
  if (bug && protocol && bug.protocol !== protocol) {
    throw new UsageError(words.swarm.otherProtocol({ bug: bug.name, protocol: bug.protocol }));
  }
  if (values.table) {
    const bugs = BUGS.filter(
      (each) => (!bug || each === bug) && (!protocol || each.protocol === protocol),
    );
    return table(bugs, from, runs, json, words);
  }
  // The trouble that a mistake is found in, with the mistake or without.
  const wrong = bug !== undefined && !values.sound;
  const aimed = wrong ? bug.profile : sound(bug?.profile ?? ANYTHING);
  const modes = protocol ? modesOf(protocol) : aimed.modes;
  const only = wrong ? bug.promise : undefined;
  const asked = { profile: { ...aimed, modes }, from, runs, only, links: true };
  const result = await swarmOf(asked, wrong && !values.all);
  return {
    text: json ? `${JSON.stringify(result)}\n` : told(result, words),
    code: result.firstFailure ? 1 : 0,
    complaint: null,
  };
}

function parsed(argv: readonly string[], words: CliWords) {
  try {
    return parseArgs({
      args: [...argv],
      options: {
        runs: { type: 'string' },
        from: { type: 'string' },
        protocol: { type: 'string' },
        bug: { type: 'string' },
        sound: { type: 'boolean' },
        all: { type: 'boolean' },
        table: { type: 'boolean' },
        'list-bugs': { type: 'boolean' },
        'list-promises': { type: 'boolean' },
        lang: { type: 'string' },
        json: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    }).values;
  } catch (error) {
    throw optionError(error, words);
  }
}

interface Listed {
  readonly name: string;
  readonly protocol: string;
  readonly text: string;
}

const bugs = ({ mistakes }: CliWords) =>
  BUGS.map(({ name, protocol, promise }) => ({
    name,
    protocol,
    promise,
    text: mistakes.list[name].text,
  }));

const promises = ({ mistakes: says }: CliWords) =>
  PROMISES.map(({ name, protocol, kind }) => ({
    name,
    protocol,
    kind,
    text: says.promises[name as keyof typeof says.promises],
  }));

function listed(items: readonly Listed[], json: boolean): string {
  if (json) return `${JSON.stringify(items)}\n`;
  const width = Math.max(...items.map(({ name }) => name.length));
  return items
    .map(({ name, protocol, text }) => `${name.padEnd(width)}  ${protocol.padEnd(6)}  ${text}\n`)
    .join('');
}

function told(result: Swarmed, { swarm: says, mistakes }: CliWords): string {
  const { runs, safetyViolations, livenessFailures, wallMs, firstFailure } = result;
  const lines = [
    says.result({
      runs: String(runs),
      safety: String(safetyViolations),
      liveness: String(livenessFailures),
      seconds: (wallMs / 1000).toFixed(1),
    }),
  ];
  if (firstFailure) {
    const { seed, promise, link } = firstFailure;
    const text = mistakes.promises[promise as keyof typeof mistakes.promises];
    lines.push(says.first({ seed: String(seed), promise, text }), link ?? says.noLink);
  }
  return `${lines.join('\n')}\n`;
}
