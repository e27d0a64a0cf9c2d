import { benchCommand } from '../../test/bench/index.ts';
import { commandsFor } from './commands.ts';
import { runProgram } from './program.ts';
import { NPM_RUN } from './usage.ts';

/** Resolves to the exit code. */
export function main(argv: readonly string[], root: string): Promise<number> {
  // In the repository, `npm start` serves the page and `npm run build` writes the site.
  const shared = commandsFor(`${root}/dist`).filter(
    ({ definition }) => !['serve', 'export'].includes(definition.name),
  );
  return runProgram({ commands: [...shared, benchCommand(root)], invocation: NPM_RUN, root }, argv);
}
