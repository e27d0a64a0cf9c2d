/**
 * Vitest reads every imported name through a getter on a hash table, which V8 cannot inline. That makes the simulator
 * about 1.4 times slower than in a bundle. This plugin turns a module's exports into plain fields once it has loaded,
 * which changes nothing else, since the linter allows no export to be reassigned.
 */
import type { Plugin } from 'vite';

// In an import cycle a name may have no value yet, and keeps its getter. V8 gives fast fields to a prototype in use.
const EPILOGUE = `
;((exported) => {
  for (const name of Object.keys(exported))
    try {
      const value = exported[name];
      if (value !== undefined) Object.defineProperty(exported, name, { value, writable: true });
    } catch {}
  function Heir() {}
  Heir.prototype = exported;
  const heir = new Heir();
  for (let read = 0; read < 10; read++) heir.missing;
})(__vite_ssr_exports__);`;

export const fastExports = (): Plugin => ({
  name: 'fast-exports',
  enforce: 'post',
  transform: {
    filter: { id: { include: /\/src\/.*\.tsx?$/, exclude: /\/node_modules\// } },
    handler: (code) => ({ code: code + EPILOGUE, map: null }),
  },
});
