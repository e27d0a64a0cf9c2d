/**
 * Builds what the package ships: the page into dist/ and the command `cap-local` into dist-cli/.
 * It is the script `prepare`, because an installation from a git URL does not run `prepack`.
 */
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = realpathSync(fileURLToPath(new URL('../../', import.meta.url)));

/**
 * npm also runs `prepare` after installing this repository's own dependencies, where every script builds
 * what it needs by itself. For a git URL it runs twice: once like that, in its clone, and once for the
 * project that asked.
 */
function isInstallingOwnDependencies({ npm_command, npm_config_global, npm_config_local_prefix }) {
  return (
    ['ci', 'install'].includes(npm_command) &&
    npm_config_global !== 'true' &&
    npm_config_local_prefix !== undefined &&
    realpathSync(npm_config_local_prefix) === root
  );
}

if (!isInstallingOwnDependencies(process.env)) {
  const { build } = await import('vite');
  const { bundle } = await import('./bundle.mjs');
  await build({ root, logLevel: 'warn' });
  await bundle(root, 'installed', join(root, 'dist-cli'));
}
