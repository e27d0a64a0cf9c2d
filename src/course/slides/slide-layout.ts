/**
 * Temporarily lays the page out as it would be in a 16:9 window, whatever the size of the real
 * window.
 *
 * Media queries and viewport units always refer to the real window, so the stylesheets are patched:
 * - Each media query about size is evaluated in a hidden iframe of the slide's size, and replaced
 *   by its result.
 * - Lengths in viewport units are replaced by lengths in px.
 *
 * Every patch is recorded, so that `leave` can undo it.
 */
import { layoutWindowStore } from '../../ui/kit/use-breakpoint.ts';

type Undo = () => void;

const VIEWPORT_LENGTH = /([\d.]+)[dsl]?v(w|h|min|max)\b/g;

function* rulesIn(list: CSSRuleList): Generator<CSSRule> {
  for (const cssRule of list) {
    yield cssRule;
    if ('cssRules' in cssRule) yield* rulesIn(cssRule.cssRules as CSSRuleList);
  }
}

function fixQuery({ media }: CSSMediaRule, view: Window): Undo[] {
  const query = media.mediaText;
  if (!/width|height|aspect-ratio|orientation|pointer/.test(query)) return [];
  const matches = !query.includes('coarse') && view.matchMedia(query).matches;
  media.mediaText = matches ? 'all' : 'not all';
  return [() => void (media.mediaText = query)];
}

function fixLengths({ style }: CSSStyleRule, { innerWidth, innerHeight }: Window): Undo[] {
  if (style.cssText.search(VIEWPORT_LENGTH) < 0) return [];
  return [...style].flatMap((name) => {
    const value = style.getPropertyValue(name);
    const fixed = value.replaceAll(VIEWPORT_LENGTH, (_, amount: string, unit: string) => {
      const whole = unit === 'w' || unit === 'max' ? innerWidth : innerHeight;
      return `${(Number(amount) * whole) / 100}px`;
    });
    if (fixed === value) return [];
    const priority = style.getPropertyPriority(name);
    style.setProperty(name, fixed, priority);
    return [() => style.setProperty(name, value, priority)];
  });
}

/**
 * Switches the page into and out of slide layout. Media queries are evaluated against an empty
 * iframe of the slide's size instead of the window.
 */
export class SlideLayout {
  readonly root = document.getElementById('root')!;
  private readonly frame = document.createElement('iframe');
  private readonly footer = document.createElement('div');
  private readonly fixed = new Set<CSSStyleSheet>();
  private readonly undo: Undo[] = [];
  private widening = 0;

  /**
   * Switches the page to slide layout. With `isProjected`, a lesson step uses the large type of
   * presenter view and shows only one picture.
   */
  enter(isProjected: boolean): void {
    this.frame.className = 'slide-window';
    this.footer.className = 'slide-footer';
    document.body.append(this.frame);
    this.root.append(this.footer);
    const page = document.documentElement;
    page.dataset['slide'] = isProjected ? 'lesson' : '';
    if (isProjected && !page.hasAttribute('data-room')) {
      page.setAttribute('data-room', '');
      this.undo.push(() => page.removeAttribute('data-room'));
    }
    this.fixNewStylesheets();
    layoutWindowStore.setState({ view: this.frame.contentWindow });
  }

  fixNewStylesheets(): void {
    // Force a layout, because the iframe has no size until then.
    this.frame.getBoundingClientRect();
    const view = this.frame.contentWindow!;
    for (const sheet of document.styleSheets) {
      if (this.fixed.has(sheet)) continue;
      this.fixed.add(sheet);
      for (const cssRule of rulesIn(sheet.cssRules)) {
        if (cssRule instanceof CSSMediaRule) this.undo.push(...fixQuery(cssRule, view));
        else if (cssRule instanceof CSSStyleRule) this.undo.push(...fixLengths(cssRule, view));
      }
    }
  }

  /** Enlarges the slide but not its text, so that more fits. */
  setSize(factor: number): void {
    this.root.style.setProperty('--slide-size', String(factor));
  }

  /** True if some part of the slide overflows vertically and would need scrolling. */
  get overflows(): boolean {
    return [...this.root.querySelectorAll('.stage, .stage *, [data-slide=grows]')].some(
      (part) =>
        part.scrollHeight > part.clientHeight + 4 &&
        /auto|scroll/.test(getComputedStyle(part).overflowY),
    );
  }

  /**
   * Widens the slide if a page, such as a long whiteboard, needs horizontal scrolling. The slide
   * grows by the width of the hidden part. Returns false if nothing is hidden.
   */
  widen(): boolean {
    const hidden = [...this.root.querySelectorAll('[data-slide=page] section')].map((part) =>
      /auto|scroll/.test(getComputedStyle(part).overflowX)
        ? part.scrollWidth - part.clientWidth
        : 0,
    );
    const most = Math.max(0, ...hidden);
    if (most <= 4) return false;
    this.widening += most;
    this.root.style.setProperty('--slide-widening', `${this.widening}px`);
    return true;
  }

  setFooter(parts: readonly string[]): void {
    this.footer.replaceChildren(
      ...parts.map((textContent) => Object.assign(document.createElement('span'), { textContent })),
    );
  }

  leave(): void {
    for (const undo of this.undo) undo();
    delete document.documentElement.dataset['slide'];
    this.root.style.removeProperty('--slide-size');
    this.root.style.removeProperty('--slide-widening');
    layoutWindowStore.setState({ view: null });
    this.frame.remove();
    this.footer.remove();
  }
}
