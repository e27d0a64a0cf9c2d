/**
 * Speeds up tests by turning a module's exports into plain fields after the module has run. Vitest
 * compiles each use of an import to a getter call, and a simulation makes millions of such calls.
 * Plain fields are safe because the linter forbids mutable exports.
 */
import type { Plugin } from 'vite';

const SETTLE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__)) {
  Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
}
// V8 gives an object that serves as a prototype a fixed shape.
for (const name in Object.create(__vite_ssr_exports__)) break;
`;

export const plainExportsPlugin = (): Plugin => ({
  name: 'plain-exports',
  apply: (_, { mode }) => mode === 'test',
  enforce: 'post',
  transform: (code, id) =>
    /\/src\/.*\.tsx?$/.test(id) && !id.includes('/node_modules/')
      ? { code: code + SETTLE, map: null }
      : null,
});
