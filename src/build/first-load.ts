/** Bundles the startup scripts into one file; by default, shared code would become a dozen tiny chunks. */
import type { Rolldown } from 'vite';

/**
 * The startup chunk holds the static imports of `main.tsx`, except the service worker (a separate entry). The engine
 * and d3 are also left out, so that the page loads only the parts it needs.
 */
export const FIRST_LOAD: Rolldown.CodeSplittingGroup = {
  name: 'first',
  tags: ['$initial'],
  test: (id) =>
    !/\/src\/engine\/|\/node_modules\/d3|offline\.worker/.test(id.replaceAll('\\', '/')),
};
