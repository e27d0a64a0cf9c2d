/** Bundles the startup scripts into one file; by default, shared code would become a dozen tiny chunks. */
import type { Rolldown } from 'vite';

/**
 * The chunk loaded at startup: everything that `main.tsx` imports statically. It excludes the service worker, and also
 * the engine and d3, which are split so that the page loads only the parts it needs.
 */
export const FIRST_LOAD: Rolldown.CodeSplittingGroup = {
  name: 'first',
  tags: ['$initial'],
  test: (id) =>
    !/\/src\/engine\/|\/node_modules\/d3|offline\.worker/.test(id.replaceAll('\\', '/')),
};
