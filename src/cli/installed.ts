#!/usr/bin/env node
/** Entry point of the installed `cap-local` command. Bundled into dist-cli/, next to dist/. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import { CLI_COMMANDS, exitOnClosedPipe, isHelp, runCommand } from './commands.ts';
import { languageOf } from './options.ts';
import { serveCommand } from './serve.ts';
import type { CommandPrefix } from './usage.ts';

const inPackage = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

const program = process.env['npm_command'] === 'exec' ? 'npx cap-local' : 'cap-local';
const invocation: CommandPrefix = (name) => (name === 'serve' ? program : `${program} ${name}`);
const commands = { serve: serveCommand(inPackage('dist')), ...CLI_COMMANDS };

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

/** Resolves to the exit code. If a server was started, it keeps the process alive. */
async function main(argv: readonly string[]): Promise<number> {
  exitOnClosedPipe();
  const [first = '-'] = argv;
  if (!first.startsWith('-')) return runCommand(commands, argv, invocation);
  if (argv.some(isHelp)) process.stdout.write(help(argv));
  else if (first === '--version' || first === '-v') process.stdout.write(version());
  else return runCommand(commands, ['serve', ...argv], invocation);
  return 0;
}

// The worker threads of `--runs` load this bundle too and must not run `main`.
if (isMainThread) process.exitCode = await main(process.argv.slice(2));
