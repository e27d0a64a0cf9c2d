import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

/** QuickJS's loader names its binary by URL, so Vite would ship a second copy beside the one that the sandbox inlines. */
export const withoutWasmUrl = (): Plugin => ({
  name: 'without-wasm-url',
  enforce: 'pre',
  transform: {
    filter: { id: /emscripten-module\.browser\.mjs/ },
    handler: (code) => ({
      code: code
        .replace('new URL("emscripten-module.wasm",import.meta.url)', '{}')
        .replace('import.meta.url', '""'),
      map: null,
    }),
  },
});

/** A host compresses Base64 poorly. Compressing the binary before it is inlined makes its download a fifth smaller. */
export const gzippedWasm = (): Plugin => ({
  name: 'gzipped-wasm',
  enforce: 'pre',
  load: {
    filter: { id: /emscripten-module\.wasm\?url&inline$/ },
    handler(id) {
      const binary = gzipSync(readFileSync(id.slice(0, id.lastIndexOf('?'))), { level: 9 });
      return `export default "data:application/gzip;base64,${binary.toString('base64')}";`;
    },
  },
});
