/** Keeps the address and the browser's history in step with the destination on screen, in both directions. */
import type { App } from '../state/app.ts';
import { PAGES, PLAYGROUNDS, isPage, pageIn } from '../state/destinations.ts';
import type { PagePanel } from '../state/destinations.ts';
import type { AppPorts } from './ports.ts';
import { arrive, rewrite, turn, visitPage } from './visit.ts';

const NAMES: ReadonlySet<string> = new Set([
  ...Object.values(PAGES),
  ...Object.values(PLAYGROUNDS),
]);

const fragmentNow = (): string => location.hash.slice(1);

/** The current address with this page in it; parameters that are not ours stay as they were written. */
function addressOf(page: PagePanel | null, fragment = fragmentNow()): string {
  const address = new URL(location.href);
  const parts = address.search.slice(1).split('&');
  const others = parts.filter((part) => part !== '' && !NAMES.has(part.replace(/=.*/s, '')));
  // A page keeps its value: the glossary's names an entry.
  const own = page && (parts.find((part) => part.startsWith(`${PAGES[page]}=`)) ?? PAGES[page]);
  address.search = [...others, ...(own ? [own] : [])].join('&');
  address.hash = fragment;
  return address.href;
}

/** Within another page Back is that page's, so an embedded one has no visits. */
export function addressPort(app: () => App, embedded: boolean): AppPorts['address'] {
  return {
    read: fragmentNow,
    write: (fragment) => {
      const page = embedded ? null : pageIn(location.search);
      rewrite(addressOf(page, fragment));
    },
    turn: () => {
      app().save();
      const opening = app().store.getState().beat !== null;
      // A run that is too large for a link could not be restored.
      if (!embedded && (opening || fragmentNow() !== '')) turn(addressOf(null), opening);
    },
  };
}

/** `ready`: runs its argument once links can be opened. */
export function followHistory(app: App, ready: (then: () => void) => void): void {
  const { store, actions } = app;
  let restoring = false;
  store.subscribe(({ panel, embedded }, before) => {
    if (restoring || embedded || panel === before.panel) return;
    // Any other panel opens over the page that is there.
    if (panel !== null && !isPage(panel)) return;
    if (panel !== pageIn(location.search)) visitPage(addressOf(panel));
  });
  const restore = (run: () => void, page: PagePanel | null): void => {
    restoring = true;
    run();
    actions.openPanel(page);
    restoring = false;
  };
  const reopen = (fragment: string, isFollowed: boolean): void => {
    actions.openLink(fragment);
    // The banner is for somebody else's link, not for a run that was left here.
    if (!isFollowed) actions.playSent(false);
  };
  // Fired at once, also when a link is followed: no save can come between and write over its address.
  window.addEventListener('popstate', () => {
    const [changed, page, fragment] = [arrive(), pageIn(location.search), fragmentNow()];
    // The entry's address is of an earlier moment.
    if (changed === 'nothing') app.save();
    else if (changed === 'page') restore(app.save, page);
    else if (changed === 'opening') restore(actions.startOpening, page);
    else if (fragment === '') restore(actions.skipOpening, page);
    else ready(() => restore(() => reopen(fragment, changed === 'link'), page));
  });
}
