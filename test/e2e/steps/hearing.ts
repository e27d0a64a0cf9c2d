/** What someone who uses a screen reader and a keyboard gets from the page. */
import type { Page } from '@playwright/test';

export interface Announcement {
  readonly text: string;
  /** What it says that the screen did not show at that moment. */
  readonly untrue: readonly string[];
}

function record(): void {
  const heard: Announcement[] = [];
  Object.assign(window, { heard });
  const squeezed = (text: string | null | undefined) =>
    (text ?? '').replaceAll(/[^\p{L}\p{M}\d%]/gu, '');
  const textsOf = (selector: string) =>
    [...document.querySelectorAll(selector)].map(({ textContent }) => squeezed(textContent));
  /** The summary's own sentences are checked against what the map, the dashboard and the phones show. */
  function isTrue(sentence: string): boolean {
    const mode = /^Mode (CP|AP|Tunable)/.exec(sentence)?.[1];
    const [checked] = textsOf('.stage .mode-toggle label[data-checked=true] b');
    if (mode) return checked === undefined || checked === mode;
    if (sentence.startsWith('Network partition. '))
      return document.querySelector('.map-stage') === null || textsOf('.map-cable-cut').length > 0;
    // The shares move on while a sentence waits for its turn, so only the verdict is compared.
    const verdict = /Availability: .*\. Consistency: ([^;.]*)/.exec(sentence)?.[1];
    if (verdict !== undefined) {
      const verdicts = textsOf('[data-meter=consistency] .meter-verdict');
      return verdicts.length === 0 || verdicts.includes(squeezed(verdict));
    }
    return squeezed(document.querySelector('#root')!.textContent).includes(squeezed(sentence));
  }
  new MutationObserver((changes) => {
    for (const { target, addedNodes } of changes) {
      if (!(target instanceof Element && target.matches('.announcer'))) continue;
      for (const added of addedNodes) {
        const sentences = [...added.childNodes].map(({ textContent }) => textContent!.trim());
        heard.push({
          text: sentences.join(' '),
          untrue: sentences.filter((sentence) => !isTrue(sentence)),
        });
      }
    }
  }).observe(document, { childList: true, subtree: true });
}

/** Call before the page opens. The function that it returns gives the announcements since its last call. */
export async function listen(page: Page): Promise<() => Promise<Announcement[]>> {
  await page.addInitScript(record);
  return () =>
    page.evaluate(() => (window as unknown as { heard: Announcement[] }).heard.splice(0));
}

/** What is wrong with the focus, or null if it is on something named, in view, uncovered and marked. */
export const focusDefect = (page: Page): Promise<string | null> =>
  page.evaluate(() => {
    const at = document.activeElement;
    if (!at || at === document.body) return 'lost';
    const defect = (what: string) => `${what}: ${at.outerHTML.slice(0, 200)}`;
    const labels = [
      ...((at as HTMLInputElement).labels ?? []),
      ...(at.getAttribute('aria-labelledby') ?? '')
        .split(' ')
        .map((id) => document.getElementById(id)),
    ];
    const names = [
      at.getAttribute('aria-label'),
      at.getAttribute('title'),
      ...[at, ...labels].map((one) => one?.textContent),
    ];
    if (!names.some((name) => name?.trim())) return defect('unnamed');
    // A styled field is hidden behind its label, or over its picture.
    const drawn = at.closest('label, .dial-rail, .row-owner, .pay') ?? at;
    if (!drawn.checkVisibility({ visibilityProperty: true })) return defect('hidden');
    const isInView = [...drawn.getClientRects()].some((box) => {
      const left = Math.max(0, box.left);
      const right = Math.min(innerWidth, box.right);
      const top = Math.max(0, box.top);
      const bottom = Math.min(innerHeight, box.bottom);
      // The parts of a map are not solid, so the map itself counts.
      const own = drawn.closest('.map-stage, svg') ?? drawn;
      return (
        right > left &&
        bottom > top &&
        [0.1, 0.5, 0.9].some((share) =>
          own.contains(
            document.elementFromPoint(left + share * (right - left), top + share * (bottom - top)),
          ),
        )
      );
    });
    if (!isInView) return defect('out of view');
    // Only a control needs a ring. A heading or a page that is given the focus is where reading starts.
    if (at.matches('[tabindex="-1"]:not([role]), dialog')) return null;
    const active = document.getElementById(at.getAttribute('aria-activedescendant') ?? '');
    const rings = [
      ...(active ? [active, ...active.querySelectorAll('*')] : []),
      at,
      drawn,
      ...at.querySelectorAll('.map-focus-ring, .map-person-hit, .map-hit'),
      ...(drawn === at ? [] : drawn.querySelectorAll('*')),
    ];
    const hasRing = rings
      .map((ring) => getComputedStyle(ring))
      .some(
        (style) =>
          style.outlineStyle !== 'none' || style.boxShadow !== 'none' || style.stroke !== 'none',
      );
    return hasRing ? null : defect('no ring');
  });
