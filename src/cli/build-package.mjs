import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { bundle } from './bundle.mjs';

const ENTRIES = { installed: 'src/cli/installed.ts', 'engine/index': 'src/library.ts' };

/**
 * The command and the library share one copy of the engine. The command's other code is a chunk too: its entry awaits
 * the command's end, so a lazily loaded module that imported the entry would wait for ever.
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
  // The package has no dependencies, so it carries the types of the bundled valibot.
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

/** Copies the declarations that library.d.ts reaches, with their imports written as Node resolves them. */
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
