import type { Page } from '@playwright/test';

/**
 * Imitates Chrome's translation: neighbouring text nodes are merged, each is replaced by two nested `<font>` elements,
 * and new text is translated as it appears. The "translation" is the text itself, so that tests can still find it.
 */
export const translate = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const skipped = 'font, script, style, svg, textarea, option, [translate=no]';
    const pass = (): void => {
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const parents = new Set<HTMLElement>();
      while (walker.nextNode()) {
        const { parentElement, nodeValue } = walker.currentNode;
        if (nodeValue!.trim() && !parentElement!.closest(skipped)) parents.add(parentElement!);
      }
      for (const parent of parents) {
        for (const text of Array.from(parent.childNodes)) {
          if (!(text instanceof Text) || !text.isConnected) continue;
          for (let next = text.nextSibling; next instanceof Text; next = text.nextSibling) {
            text.appendData(next.data);
            next.remove();
          }
          const outer = document.createElement('font');
          const inner = document.createElement('font');
          inner.append(text.data);
          outer.append(inner);
          text.before(outer);
          text.remove();
        }
      }
    };
    pass();
    setInterval(pass, 50);
  });
