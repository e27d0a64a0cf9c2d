/**
 * Installs a simulated DOM as globals, so that the build can prerender the essay's figures in
 * Node.js. Import this module first, because React checks for a document when it loads.
 */
import { Window } from 'happy-dom';

const window = new Window();
const NAMES = [
  'window',
  'document',
  'Element',
  'HTMLElement',
  'Node',
  'ResizeObserver',
  'IntersectionObserver',
  'getComputedStyle',
  'matchMedia',
  'addEventListener',
  'removeEventListener',
] as const;

for (const name of NAMES) {
  const value: unknown = window[name];
  const isMethod = typeof value === 'function' && /^[a-z]/.test(name);
  Object.assign(globalThis, { [name]: isMethod ? value.bind(window) : value });
}

// Disable animation frames. They only paint the moving messages on a canvas, which a prerendered
// figure does not include.
Object.assign(globalThis, {
  requestAnimationFrame: () => 0,
  cancelAnimationFrame: () => undefined,
});

/**
 * The size, in px, that every element reports as its `clientWidth` and `clientHeight`. The
 * simulated DOM does no layout, so the prerenderer sets this before it renders a figure.
 */
export const fakeElementSize = { width: 0, height: 0 };

Object.defineProperties(window.HTMLElement.prototype, {
  clientWidth: { get: () => fakeElementSize.width },
  clientHeight: { get: () => fakeElementSize.height },
});
