import { benchCommand } from '../../test/bench/index.ts';
import { createCommands } from './commands.ts';
import { runProgram } from './program.ts';
import { npmRunInvocation } from './usage.ts';

/** Runs the CLI from the repository's sources, as the npm scripts do. Resolves to the exit code. */
export function main(argv: readonly string[], root: string): Promise<number> {
  // Leave out `serve` and `export`. In the repository, `npm start` and `npm run build` do their
  // jobs.
  const shared = createCommands(`${root}/dist`).filter(
    ({ definition }) => !['serve', 'export'].includes(definition.name),
  );
  return runProgram(
    { commands: [...shared, benchCommand(root)], invocation: npmRunInvocation, root },
    argv,
  );
}
