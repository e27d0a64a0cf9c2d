/** Finds the programs that a recording needs, and waits for them. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

/** A mistake in the command or on the machine, which is reported in one line. */
export class Refusal extends Error {}

export const beside = (path) => fileURLToPath(new URL(path, import.meta.url));

export function needFile(path, name, install) {
  if (!existsSync(path)) throw new Refusal(`${name} is missing. To install it: ${install}`);
  return path;
}

export function needProgram(name, install, folders = []) {
  const paths = [...(process.env.PATH ?? '').split(delimiter), ...folders].map((folder) =>
    join(folder, name),
  );
  return needFile(paths.find(existsSync) ?? '', name, install);
}

export const fromConda = (name) =>
  `micromamba create -p ~/databases -c conda-forge ${name}, then add ~/databases/bin to PATH`;

/** The name and version of one of the recorder's own packages. */
export function needDriver(name) {
  const file = beside(`node_modules/${name}/package.json`);
  needFile(file, `The driver ${name}`, 'npm ci --prefix test/recorder');
  return `${name} ${JSON.parse(readFileSync(file, 'utf8')).version}`;
}

export const versionOf = (program) =>
  /\d+\.\d+(\.\d+)?/.exec(execFileSync(program, ['--version'], { encoding: 'utf8' }))[0];

/** Small and quick to start, since a dozen virtual machines may share two cores. */
export const java = (heap, program = needProgram('java', fromConda('openjdk=25'))) => [
  program,
  `-Xmx${heap}`,
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:-UsePerfData',
];

/** Repeats `attempt` until it gives a truthy value, and returns that. */
export async function until(what, attempt, limitMs = 240_000) {
  const deadline = performance.now() + limitMs;
  for (let cause; ; await sleep(250)) {
    try {
      const result = await attempt();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
    if (performance.now() > deadline) throw new Error(`Gave up waiting for ${what}`, { cause });
  }
}

/** Runs a command. A refusal, or an option that it does not know, ends it with one message and the status 2. */
export async function refusing(command) {
  try {
    await command();
  } catch (error) {
    if (!(error instanceof Refusal || String(error.code).startsWith('ERR_PARSE_ARGS'))) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}
