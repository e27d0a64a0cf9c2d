/** Builds dist/ (the page) and dist-cli/ (the CLI and library). Runs as npm's `prepare`, since git installs do not run `prepack`. */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = realpathSync(fileURLToPath(new URL('../../', import.meta.url)));
const { env } = process;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global';
/** True if this is the temporary clone that npm makes when it installs from a git URL. */
const isNpmClone = basename(root).startsWith('git-clone');

/** True if `prepare` was triggered only by installing this repository's dependencies, so no build is needed. */
const isInstallingOwnDependencies = () =>
  ['ci', 'install'].includes(env.npm_command) &&
  (!isGlobal || isNpmClone) &&
  env.npm_config_local_prefix !== undefined &&
  existsSync(env.npm_config_local_prefix) &&
  realpathSync(env.npm_config_local_prefix) === root;

/**
 * Installs the build tools. They are missing during `npm install -g git+URL`, because npm wrongly installs its
 * temporary clone's dependencies globally (npm/cli#8440).
 */
function installDependencies() {
  const options = ['--global=false', '--location=project', '--include=dev', '--ignore-scripts'];
  const command = [env.npm_execpath, 'ci', '--prefix', root, '--no-audit', ...options];
  if (spawnSync(process.execPath, command, { cwd: root, stdio: 'inherit' }).status === 0) return;
  throw new Error(
    'The build tools could not be installed. In a clone, run `npm ci && npm pack`, then `npm install -g` with the tarball.',
  );
}

/**
 * Works around npm/cli#3692. `npm install -g git+URL` makes the install folder a symlink to a
 * temporary clone, unpacks the package there, and then deletes the clone. That would leave nothing
 * installed, so this function replaces the symlink with an empty folder.
 */
function unlinkClone() {
  const lib = process.platform === 'win32' ? '' : 'lib';
  const place = join(env.npm_config_global_prefix, lib, 'node_modules', 'cap-local');
  if (!existsSync(place) || !lstatSync(place).isSymbolicLink() || realpathSync(place) !== root)
    return;
  unlinkSync(place);
  mkdirSync(place);
}

if (!isInstallingOwnDependencies()) {
  if (isGlobal && isNpmClone) unlinkClone();
  if (isGlobal && !existsSync(join(root, 'node_modules', 'vite'))) installDependencies();
  const { build } = await import('vite');
  const { buildPackage } = await import('./build-package.mjs');
  await build({ root, logLevel: 'warn' });
  await buildPackage(root, join(root, 'dist-cli'));
}
