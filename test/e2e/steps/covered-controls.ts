import type { Page } from '@playwright/test';

const CONTROLS =
  'a[href], button, input, select, textarea, summary, [role=button], [role=slider], [role=tab]';

/** Lists the visible controls that a press on their centre would miss, each with what it would hit. */
export const coveredControls = (page: Page): Promise<string[]> =>
  page.evaluate((selector) => {
    const nameOf = (one: Element | null): string => one?.outerHTML.slice(0, 100) ?? 'nothing';
    const isForReaders = (one: Element | null): boolean =>
      !!one && (getComputedStyle(one).clipPath === 'inset(50%)' || isForReaders(one.parentElement));
    const isShown = (one: Element): boolean =>
      one.checkVisibility({ visibilityProperty: true }) &&
      one.getBoundingClientRect().width > 1 &&
      !isForReaders(one);
    const isOnTop = (control: Element, target: Element): true | Element | null => {
      // A link that wraps has its first part measured.
      const { x, y, width, height } = target.getClientRects()[0]!;
      const hit = document.elementFromPoint(x + width / 2, y + height / 2);
      // A transparent control leaves the pointer to the drawing around it.
      const drawing = getComputedStyle(control).opacity === '0' ? control.parentElement : null;
      return (control.closest('label') ?? drawing ?? control).contains(hit) || hit;
    };
    return [...document.querySelectorAll(selector)].flatMap((control) => {
      // A cable is pressed along its path, which need not pass through the centre of its box.
      if (control.closest('[inert], .map-cable')) return [];
      // A styled radio button is hidden behind its label, and a site is a dot with its name beside it.
      const target = [
        control.querySelector(':scope > circle'),
        control,
        control.closest('label'),
      ].find((one) => one && isShown(one));
      if (!target || isOnTop(control, target) === true) return [];
      target.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
      const hit = isOnTop(control, target);
      return hit === true ? [] : `${nameOf(control)} under ${nameOf(hit)}`;
    });
  }, CONTROLS);
