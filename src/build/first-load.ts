/** Bundles the startup scripts into one file; by default, shared code would become a dozen tiny chunks. */
import type { Rolldown } from 'vite';

/**
 * Chunk of everything that `main.tsx` imports, directly or not. The engine and d3 are excluded so that only their
 * used parts are loaded, and the service worker because it is a separate entry.
 */
export const FIRST_LOAD: Rolldown.CodeSplittingGroup = {
  name: 'first',
  tags: ['$initial'],
  test: (id) =>
    !/\/src\/engine\/|\/node_modules\/d3|offline\.worker/.test(id.replaceAll('\\', '/')),
};
