/**
 * The manual's search box, which runs in the browser. When the box is first focused, it fetches the
 * manual's pages and indexes them. The index is not built in advance, because it would double the
 * manual's size in the offline cache.
 */
// oxlint-disable-next-line typescript/triple-slash-reference -- The rest of this folder runs in Node.
/// <reference lib="dom" />
import { createManualSearch } from './finder.ts';
import type { ManualSearchHit } from './finder.ts';
import { passagesOf } from './passages.ts';

const MAX_HITS = 10;

const box = document.querySelector<HTMLElement>('.search')!;
const input = box.querySelector('input')!;
const popup = box.querySelector<HTMLElement>('.search-results')!;
const status = box.querySelector('[role="status"]')!;
const list = box.querySelector('ul')!;

interface Finder {
  readonly find: ReturnType<typeof createManualSearch>;
  /**
   * The number of pages that could not be fetched. This happens offline, because some pages are
   * cached only after the user has opened them.
   */
  readonly missingPageCount: number;
}

let finder: Promise<Finder | null> | undefined;

async function fetchPassages(link: Element) {
  const href = link.getAttribute('href')!;
  return passagesOf(href, await (await fetch(href)).text());
}

/**
 * Fetches all pages and builds the search index, once. Resolves to null if no page can be fetched,
 * in which case the next call tries again.
 */
function loadFinder() {
  const links = document.querySelectorAll('.contents a');
  finder ??= Promise.allSettled(Array.from(links, fetchPassages)).then((results) => {
    const pages = results.flatMap((result) =>
      result.status === 'fulfilled' ? [result.value] : [],
    );
    if (pages.length > 0)
      return {
        find: createManualSearch(pages.flat()),
        missingPageCount: links.length - pages.length,
      };
    finder = undefined;
    return null;
  });
  return finder;
}

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: (Node | string)[]
) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function itemOf({
  href,
  page,
  heading,
  excerpt: [before, match, after],
}: ManualSearchHit): HTMLElement {
  const title = element('b', heading ? `${page} › ${heading}` : page);
  const link = element('a', title, ' ', element('small', before, element('mark', match), after));
  link.href = href;
  return element('li', link);
}

function summaryOf({ length }: readonly ManualSearchHit[]): string {
  if (length === 0) return 'Nothing found. Try fewer words.';
  if (length > MAX_HITS) return `The best ${MAX_HITS} of ${length} results`;
  return length === 1 ? '1 result' : `${length} results`;
}

function close(): void {
  popup.classList.remove('open');
  status.textContent = '';
  list.replaceChildren();
}

async function search(): Promise<void> {
  const loaded = await loadFinder();
  const query = input.value.trim();
  if (query === '' || !box.contains(document.activeElement)) return close();
  const hits = loaded?.find(query) ?? [];
  popup.classList.add('open');
  const gap = loaded?.missingPageCount
    ? ' (Some pages need the network, and were not searched.)'
    : '';
  status.textContent = loaded
    ? summaryOf(hits) + gap
    : 'The search could not be loaded. Check the network.';
  list.replaceChildren(...hits.slice(0, MAX_HITS).map(itemOf));
}

function onKey(event: KeyboardEvent): void {
  if (event.isComposing) return;
  const { key, target } = event;
  if (key === 'ArrowDown' || key === 'ArrowUp') {
    event.preventDefault();
    const stops = [input, ...Array.from(list.querySelectorAll('a'))];
    const at = stops.findIndex((stop) => stop === target) + (key === 'ArrowDown' ? 1 : -1);
    stops.at(at % stops.length)!.focus();
  } else if (key === 'Enter' && target === input)
    void search().then(() => list.querySelector('a')?.click());
  else if (key === 'Escape') {
    input.value = '';
    input.focus();
    close();
  }
}

input.addEventListener('input', () => void search());
input.addEventListener('focus', () => list.childElementCount === 0 && void search());
box.addEventListener('keydown', onKey);
// Close the list after a click on a result. A link to the current page causes no page load, so the
// list would otherwise stay open.
list.addEventListener('click', () => setTimeout(close));
// Close the list when the focus or a click lands outside the box. `focusout` would not work: Safari
// does not focus a clicked link, so the list would close before the click completes.
for (const type of ['focusin', 'pointerdown'])
  document.addEventListener(type, ({ target }) => !box.contains(target as Node) && close());
document.addEventListener('keydown', (event) => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  input.focus();
  input.select();
});
box.classList.add('ready');
