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
