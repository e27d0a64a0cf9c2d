import { createStore } from 'zustand/vanilla';

/** `reload` is set while a newer build is ready. */
export const newerBuild = createStore<{ readonly reload: (() => void) | null }>(() => ({
  reload: null,
}));

export async function watchForNewerBuild(): Promise<void> {
  const workers = navigator.serviceWorker;
  let { controller } = workers;
  const registration = await workers.ready;
  const reload = (): void => {
    const { waiting } = registration;
    if (!waiting) return location.reload();
    waiting.addEventListener(
      'statechange',
      () => waiting.state === 'activated' && location.reload(),
    );
    waiting.postMessage('activate', []);
  };
  const check = (): void => {
    if (registration.waiting) newerBuild.setState({ reload });
    registration.installing?.addEventListener('statechange', check);
  };
  check();
  registration.addEventListener('updatefound', check);
  workers.addEventListener('controllerchange', () => {
    // Another tab accepted the offer. A page's first controller is its own build.
    if (controller) newerBuild.setState({ reload });
    ({ controller } = workers);
  });
  // The browser looks for a new build only on navigation, and a tab may stay open for weeks.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) registration.update().catch(() => undefined);
  });
}
