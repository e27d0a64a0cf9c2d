#!/usr/bin/env node
/** The command `cap-local` of the installed package. It is bundled into dist-cli/, beside dist/. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { CLI_WORDS } from '../words/cli/index.ts';
import { COMMANDS, exitOnClosedPipe, isHelp, runCommand } from './commands.ts';
import { languageOf } from './options.ts';
import { serveCommand } from './serve.ts';
import type { Invocation } from './usage.ts';

const inPackage = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

const program = process.env['npm_command'] === 'exec' ? 'npx cap-local' : 'cap-local';
const invocation: Invocation = (name) => (name === 'serve' ? program : `${program} ${name}`);
const commands = { serve: serveCommand(inPackage('dist')), ...COMMANDS };

function help(argv: readonly string[]): string {
  const purposes = CLI_WORDS[languageOf(argv)].commands;
  const names = Object.keys(commands) as (keyof typeof commands)[];
  const entries = names.map((name) => `${purposes[name]}\n  ${commands[name].usage(invocation)}\n`);
  return `${entries.join('\n')}\n${program} --version\n`;
}

function version(): string {
  const manifest = JSON.parse(readFileSync(inPackage('package.json'), 'utf8'));
  return `${(manifest as { version: string }).version}\n`;
}

/** Resolves to the exit code; a server keeps the process alive after that. */
async function main(argv: readonly string[]): Promise<number> {
  exitOnClosedPipe();
  const [first = '-'] = argv;
  if (!first.startsWith('-')) return runCommand(commands, argv, invocation);
  if (argv.some(isHelp)) process.stdout.write(help(argv));
  else if (first === '--version' || first === '-v') process.stdout.write(version());
  else return runCommand(commands, ['serve', ...argv], invocation);
  return 0;
}

// This bundle is also the file of the worker threads that `--runs` starts.
if (isMainThread) process.exitCode = await main(process.argv.slice(2));
