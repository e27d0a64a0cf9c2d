/** A module hook that lets Playwright's specs import `FILE?raw`, as Vite does. The engine reads example code that way. */
import { readFileSync } from 'node:fs';

export function resolve(specifier, context, nextResolve) {
  if (!specifier.endsWith('?raw')) return nextResolve(specifier, context);
  const text = readFileSync(new URL(specifier, context.parentURL), 'utf8');
  const source = `export default ${JSON.stringify(text)}`;
  return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
}
