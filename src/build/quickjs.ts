import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

/**
 * Returns a plugin that removes the WebAssembly file's URL from QuickJS's loader. The sandbox
 * inlines that binary, so the URL is not needed. If Vite saw the URL, it would ship a second copy
 * of the binary.
 */
export const removeWasmUrlPlugin = (): Plugin => ({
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

/**
 * Returns a plugin that gzips the WebAssembly binary before it is inlined. Web servers compress
 * Base64 poorly, so this makes the download a fifth smaller.
 */
export const gzipWasmPlugin = (): Plugin => ({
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
