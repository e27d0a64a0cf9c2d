import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { bundle } from './bundle.mjs';

const ENTRIES = { installed: 'src/cli/installed.ts', 'engine/index': 'src/library.ts' };

/**
 * The output options that split the package into chunks.
 *
 * The `engine` chunk lets the CLI and the library share one copy of the engine.
 *
 * The `command` chunk keeps the CLI's other code out of the entry module, to avoid a deadlock. The
 * entry module awaits the CLI command at its top level, and the command loads some modules lazily.
 * If one of those imported code from the entry module, each module would wait for the other.
 */
const CHUNKS = {
  chunkFileNames: 'chunks/[name].mjs',
  codeSplitting: {
    groups: [
      { name: 'engine', test: /[\\/]src[\\/](engine|content|library)\b/ },
      { name: 'command', test: (id) => !id.endsWith('installed.ts') },
    ],
  },
};

/** Builds the `cap-local` command and the library `cap-local/engine` into `folder`. */
export async function buildPackage(root, folder) {
  const library = join(folder, 'engine');
  await bundle(root, ENTRIES, folder, CHUNKS);
  const emitted = mkdtempSync(join(tmpdir(), 'cap-local-types-'));
  try {
    emitDeclarations(root, emitted);
    copyImportedDeclarations(emitted, library);
  } finally {
    rmSync(emitted, { recursive: true, force: true });
  }
  // Copy valibot's type declarations into the package, because valibot is bundled and the package
  // has no dependencies.
  const valibot = (file) => readFileSync(join(root, 'node_modules/valibot', file), 'utf8');
  writeFileSync(
    join(library, 'valibot.d.ts'),
    `/*\n${valibot('LICENSE.md')}*/\n${valibot('dist/index.d.mts')}`,
  );
}

function emitDeclarations(root, folder) {
  const options = '-p src/engine --rootDir src --noEmit false --noCheck --emitDeclarationOnly';
  const command = ['node_modules/typescript/bin/tsc', ...options.split(' '), '--outDir', folder];
  execFileSync(process.execPath, command, { cwd: root, stdio: 'inherit' });
}

const IMPORTED = /(?<=(?:from |import[ (])['"])(?:valibot|\.[^'"]*\.ts)(?=['"])/g;

/**
 * Copies library.d.ts and every declaration file that it imports, rewriting the import paths to the
 * form that Node resolves.
 */
function copyImportedDeclarations(from, to) {
  const files = new Set(['library.d.ts']);
  for (const file of files) {
    const here = posix.dirname(file);
    const text = readFileSync(join(from, file), 'utf8').replaceAll(IMPORTED, (name) => {
      if (name === 'valibot') return `./${posix.relative(here, 'valibot.js')}`;
      files.add(posix.join(here, name.replace(/\.ts$/, '.d.ts')));
      return name.replace(/\.ts$/, '.js');
    });
    mkdirSync(dirname(join(to, file)), { recursive: true });
    writeFileSync(join(to, file), text);
  }
}
