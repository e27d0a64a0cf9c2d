/** Retries stylesheets that failed to load. Neither the browser nor Vite's loader does that. */
import { retryWithBackoff } from '../kit/retry.ts';

/** After this many failed retries, code that is waiting for the stylesheet continues without it. */
const AWAITED_RETRIES = 3;

const retries = new WeakSet<Node>();

function fetchAgain(link: HTMLLinkElement): void {
  const release = () => link.dispatchEvent(new Event('load'));
  let failures = 0;
  retryWithBackoff(async () => {
    const copy = link.cloneNode() as HTMLLinkElement;
    retries.add(copy);
    try {
      await new Promise((resolve, reject) => {
        copy.addEventListener('load', resolve);
        copy.addEventListener('error', reject);
        // Insert the copy at the same position, to preserve the order of the cascade.
        link.after(copy);
      });
      release();
    } catch (error) {
      copy.remove();
      if (++failures === AWAITED_RETRIES) release();
      throw error;
    }
  });
}

/**
 * Returns whether a stylesheet has loaded. Depending on the browser, a failed stylesheet is
 * missing, is empty, or throws when it is read.
 */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return sheet !== null && sheet.cssRules.length > 0;
  } catch {
    return false;
  }
}

/**
 * Starts retrying failed stylesheets. Call this before anything is lazy-loaded, while no stylesheet
 * is still loading. A stylesheet that is still loading has no rules yet, and would be mistaken for
 * a failed one.
 */
export function retryStylesheets(): void {
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]'))
    if (!hasRules(link)) fetchAgain(link);
  const onError = (event: Event): void => {
    const { target } = event;
    if (!(target instanceof HTMLLinkElement) || target.rel !== 'stylesheet' || retries.has(target))
      return;
    // Hide the failure from Vite's loader, so that it keeps waiting until the retry succeeds.
    event.stopPropagation();
    fetchAgain(target);
  };
  document.addEventListener('error', onError, true);
}
