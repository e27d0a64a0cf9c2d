import { BENCH_USAGE, bench } from '../../test/bench/index.ts';
import { CLI_COMMANDS, exitOnClosedPipe, isHelp, runCommand } from './commands.ts';
import type { CliCommand } from './commands.ts';
import { NPM_RUN } from './usage.ts';

/** Resolves to the exit code. */
export async function main(argv: readonly string[], root: string): Promise<number> {
  exitOnClosedPipe();
  const commands: Record<string, CliCommand> = {
    ...CLI_COMMANDS,
    bench: { usage: () => BENCH_USAGE, run: (options) => bench(options, root) },
  };
  if (!isHelp(argv[0] ?? '')) return runCommand(commands, argv, NPM_RUN);
  for (const { usage } of Object.values(commands)) process.stdout.write(`${usage(NPM_RUN)}\n`);
  return 0;
}
