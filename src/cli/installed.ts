#!/usr/bin/env node
/** Entry point of the installed `cap-local` command. Bundled into dist-cli/, next to dist/. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { createCommands } from './commands.ts';
import { runProgram } from './program.ts';

const root = join(fileURLToPath(import.meta.url), '../..');
const executable = process.env['npm_command'] === 'exec' ? 'npx cap-local' : 'cap-local';
const program = {
  commands: createCommands(join(root, 'dist')),
  defaultCommand: 'serve',
  invocation: (name: string) => `${executable} ${name}`,
  root,
};

// The worker threads of `--runs` load this bundle too and must not run a command.
if (isMainThread) process.exitCode = await runProgram(program, process.argv.slice(2));
