import './quiet-react.ts';
import './wait-for-effects.ts';
import '@testing-library/jest-dom/vitest';
import { createRequire } from 'node:module';
import { cleanup, configure } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, vi } from 'vitest';
import { preloadCommonPanels } from '../../../src/ui/shell/preload.ts';
import { installFeatures } from '../../../src/ui/kit/registry.ts';
import { FEATURES } from '../../../src/entries/features.ts';

installFeatures(FEATURES);

configure({
  // Lazy chunks load slowly on a busy machine.
  asyncUtilTimeout: 60_000,
  // The summary repeats the screen in words. Its own tests find it by role.
  defaultIgnore: 'script, style, .run-summary *',
  // By default every attempt of a wait that fails prints the whole page into its error.
  getElementError: (message) =>
    Object.assign(new Error(message ?? ''), { name: 'TestingLibraryElementError' }),
});

// Preloads the panels, as the real page does after the first interaction.
beforeAll(() => preloadCommonPanels('en'));
// Files share one window, and an address that the last file left, such as `?practice`, would open over this one's screen.
beforeAll(() => globalThis.history?.replaceState(null, '', '/'));
afterEach(cleanup);
if (typeof Element !== 'undefined' && !('setPointerCapture' in Element.prototype)) {
  Object.defineProperty(Element.prototype, 'setPointerCapture', { value: () => undefined });
}
// happy-dom ignores `download`, and would move the page to the file's `blob:` address.
if (typeof HTMLAnchorElement !== 'undefined') {
  HTMLAnchorElement.prototype.click = function () {
    if (!this.download) HTMLElement.prototype.click.call(this);
  };
}
// Finishes pending dynamic imports so that the next test file sees fully loaded modules.
afterAll(() => vi.dynamicImportSettled());

/* Patches `getByText` so that a glossary link's text counts as part of the surrounding sentence. */
const texts = createRequire(import.meta.url)('@testing-library/dom/dist/get-node-text.js') as {
  getNodeText: (node: Element) => string;
  plain?: (node: Element) => string;
};
const LINKED = 'linked-text, a[data-term]';
const plain = (texts.plain ??= texts.getNodeText);
const isOwn = (child: Node): boolean =>
  child instanceof Element ? child.matches(LINKED) : child.nodeType === Node.TEXT_NODE;
texts.getNodeText = (node) => {
  if (node.matches(LINKED)) return '';
  if (node.childElementCount === 0) return plain(node);
  return [...node.childNodes].flatMap((child) => (isOwn(child) ? child.textContent : [])).join('');
};
