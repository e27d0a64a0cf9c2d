import type { App } from '../../app/state/app.ts';

let answer: Promise<boolean> | undefined;

/**
 * Asks the browser never to evict this site's storage, and resolves to true if it agrees. Firefox
 * prompts the user, so the request is made only once per page load.
 */
export const requestPersistentStorage = (): Promise<boolean> =>
  (answer ??= Promise.resolve(navigator.storage?.persist?.() ?? false).catch(() => false));

export function requestPersistenceOnFirstSave({ app }: { readonly app: App }): void {
  const stop = app.work.status.subscribe(({ hasSavedDocument }) => {
    if (!hasSavedDocument) return;
    stop();
    void requestPersistentStorage();
  });
}
