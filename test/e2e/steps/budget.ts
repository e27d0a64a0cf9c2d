import type { Page } from '@playwright/test';

const CONTROLS =
  'a[href], button, input, select, summary, [role=button], [role=slider], [role=tab]';
/** What the user acts on directly: cables, replicas, people and the cells of the writes. */
const SUBJECTS = '.map-stage, table, [role=table], [role=grid]';

/**
 * Lists the words and the controls that can be seen without scrolling. A word has two letters or more, so numbers,
 * initials and "s" are not words.
 */
export const wordsAndControls = (page: Page) =>
  page.evaluate(
    ([controlSelector, subjects]) => {
      const isInView = (element: Element, box = element.getBoundingClientRect()): boolean => {
        if (!element.checkVisibility({ visibilityProperty: true })) return false;
        for (let outer: Element | null = element; outer; outer = outer.parentElement)
          if (getComputedStyle(outer).clipPath === 'inset(50%)') return false;
        return box.width > 1 && box.bottom > 0 && box.top < innerHeight && box.left < innerWidth;
      };
      const words: string[] = [];
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const node = texts.currentNode;
        const parent = node.parentElement!;
        const range = new Range();
        range.selectNode(node);
        const isOpaque = parent.checkVisibility({ opacityProperty: true });
        if (isOpaque && isInView(parent, range.getBoundingClientRect()))
          words.push(...(node.textContent!.match(/\p{L}[\p{L}\p{M}’]+/gu) ?? []));
      }
      const controls = [...document.querySelectorAll(controlSelector)]
        .filter((control) => !control.closest(subjects))
        // A styled radio button is hidden behind its label.
        .map((control) => control.closest('label') ?? control)
        .filter((control) => isInView(control))
        .map((control) => control.getAttribute('aria-label') ?? control.textContent.trim());
      return { words, controls };
    },
    [CONTROLS, SUBJECTS] as const,
  );
