/** The application in a browser: its clock, its storage, its address and the real worker. */
import { openWorker } from '../../worker/run/line.ts';
import type { App } from '../state/app.ts';
import { createApp } from './create-app.ts';
import type { AppPorts } from './ports.ts';
import { late } from './late.ts';
import { NO_STORAGE } from '../files/saved.ts';
import type { Storage } from '../state/storage.ts';
import { arrive, turn } from './visit.ts';

/** Even to name it may be forbidden. */
function browserStorage(name: 'localStorage' | 'sessionStorage'): Storage {
  try {
    return window[name];
  } catch {
    return NO_STORAGE;
  }
}

const everyFrame: AppPorts['everyFrame'] = (tick) => {
  let last: number | null = null;
  let handle = requestAnimationFrame(function frame(now) {
    // The browser calls no frames while the tab is hidden; the gap after it is not time.
    if (last !== null) tick(now - last);
    last = now;
    handle = requestAnimationFrame(frame);
  });
  return () => cancelAnimationFrame(handle);
};

const fragmentNow = (): string => window.location.hash.slice(1);

/** The application, ready to start. */
export function createBrowserApp(): App {
  const wish = window.matchMedia('(prefers-reduced-motion: reduce)');
  const workshop = late(() => import('./workshop.ts'));
  arrive();
  const asked = new URLSearchParams(window.location.search);
  const app = createApp({
    openLine: openWorker,
    storage: browserStorage('localStorage'),
    tab: browserStorage('sessionStorage'),
    everyFrame,
    address: {
      read: fragmentNow,
      write: (fragment) => {
        const address = new URL(window.location.href);
        // Whoever comes back comes for the run.
        address.searchParams.delete('lab');
        address.searchParams.delete('learn');
        address.hash = fragment;
        window.history.replaceState(window.history.state, '', address);
      },
      turn: () => {
        app.save();
        // The opening has no address, and within another page Back is that one's.
        if (fragmentNow() !== '' && !asked.has('embed')) turn();
      },
    },
    reducedMotion: wish.matches,
    languages: navigator.languages,
    reloaded: performance
      .getEntriesByType('navigation')
      .some((entry) => 'type' in entry && entry.type === 'reload'),
    workshop,
    device: navigator,
    embedded: asked.has('embed'),
    ...(asked.has('lab') && { panel: 'laboratory' }),
    ...(asked.has('learn') && { panel: 'learn' }),
  });
  wish.addEventListener('change', () => app.actions.setReducedMotion(wish.matches));
  // Fired at once, also when a link is followed: no save can come between and write over its address.
  window.addEventListener('popstate', () => {
    if (arrive()) app.actions.openLink(fragmentNow());
    // Its address is of an earlier moment.
    else app.save();
  });
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') app.save();
  });
  return app;
}
