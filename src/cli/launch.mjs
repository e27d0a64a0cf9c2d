/** Launches the CLI from its sources, for the npm scripts. */
import { loadBundle, root } from './cached-bundle.mjs';

const { main } = await loadBundle();
process.exitCode = await main(process.argv.slice(2), root);
