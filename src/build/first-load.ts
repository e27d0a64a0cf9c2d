/** Bundles the startup scripts into one file; by default, shared code would become a dozen tiny chunks. */
import type { Rolldown } from 'vite';

/**
 * The startup chunk: the static imports of `main.tsx`. The engine and d3 are left out so that only the parts in use are
 * loaded. The service worker is a separate entry.
 */
export const FIRST_LOAD: Rolldown.CodeSplittingGroup = {
  name: 'first',
  tags: ['$initial'],
  test: (id) =>
    !/\/src\/engine\/|\/node_modules\/d3|offline\.worker/.test(id.replaceAll('\\', '/')),
};
