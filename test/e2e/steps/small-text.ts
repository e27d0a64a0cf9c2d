import type { Page } from '@playwright/test';

export const smallText = (page: Page, least = 24): Promise<string[]> =>
  page.evaluate(
    (size) =>
      [...document.querySelectorAll('body *')]
        .filter((one) =>
          [...one.childNodes].some(
            ({ nodeType, textContent }) => nodeType === 3 && textContent?.trim() !== '',
          ),
        )
        .filter((one) => one.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
        .filter((one) => {
          const { width, height } = one.getBoundingClientRect();
          // Skip screen-reader-only text, which is one pixel in size, and icons.
          return width > 2 && height > 2 && !one.closest('svg .icon');
        })
        .filter((one) => Number.parseFloat(getComputedStyle(one).fontSize) < size)
        .map((one) => `${one.getAttribute('class')}: ${one.textContent}`),
    least,
  );
