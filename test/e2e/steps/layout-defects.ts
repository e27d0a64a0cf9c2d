import type { Page } from '@playwright/test';

/**
 * Finds overlapping, clipped or covered text and controls, and controls under 24 px. Runs in the browser, so it must be
 * self-contained.
 */
function findDefects(): string[] {
  type Box = { left: number; top: number; right: number; bottom: number };
  type Text = { words: string; of: Element; box: Box };
  const found = new Set<string>();
  const stage = document.querySelector('.stage') ?? document.body;
  const CONTROLS =
    'a[href], button, input, select, textarea, summary, [role="button"], [role="slider"]';

  const styles = new Map<Element, CSSStyleDeclaration>();
  const styleOf = (one: Element): CSSStyleDeclaration => {
    const style = styles.get(one) ?? getComputedStyle(one);
    styles.set(one, style);
    return style;
  };
  const nameOf = (one: Element): string =>
    one.tagName.toLowerCase() + (one.getAttribute('class') ?? '').trim().replace(/^|\s+/gu, '.');
  const plain = (words: string | null): string => (words ?? '').replaceAll(/\s+/gu, ' ').trim();
  const meet = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const wide = (box: Box): number => box.right - box.left;
  const high = (box: Box): number => box.bottom - box.top;
  const parentOf = (one: Element): Element | null => one.parentElement;

  const isShown = (one: Element): boolean => {
    if (!one.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return false;
    // Skip visually hidden elements, which exist only for screen readers.
    for (let at: Element | null = one; at; at = parentOf(at)) {
      if (styleOf(at).clipPath.startsWith('inset(50%')) return false;
    }
    return true;
  };

  const alphaOf = (colour: string): number => {
    if (colour === 'none' || colour === 'transparent') return 0;
    const parts = colour.match(/[\d.]+/gu) ?? [];
    return /^rgba|\//u.test(colour) ? Number(parts.at(-1)) : 1;
  };
  /** True if the element is opaque enough to hide what is beneath it. */
  const paints = (one: Element): boolean => {
    const style = styleOf(one);
    if (Number(style.opacity) < 0.5 || style.visibility !== 'visible') return false;
    if (one instanceof SVGGeometryElement) {
      const { width, height } = one.getBBox();
      if (width === 0 || height === 0) return false;
      return alphaOf(style.fill) * Number(style.fillOpacity) > 0.5;
    }
    if (one instanceof SVGElement) return false;
    return alphaOf(style.backgroundColor) > 0.5 || style.backgroundImage !== 'none';
  };
  /** The element that covers `one` at (x, y). Null if none does; undefined if `one` is not at that point. */
  const coverAt = (one: Element, x: number, y: number): Element | null | undefined => {
    for (const at of document.elementsFromPoint(x, y)) {
      if (at === one || one.contains(at)) return null;
      if (at.contains(one)) return one instanceof SVGElement ? undefined : null;
      if (paints(at)) return at;
    }
    return undefined;
  };

  const insideOf = (one: Element): Box => {
    const { left, top, right, bottom } = one.getBoundingClientRect();
    if (!(one instanceof HTMLElement)) return { left, top, right, bottom };
    const x = left + one.clientLeft;
    const y = top + one.clientTop;
    const isInline = one.clientWidth === 0;
    return isInline
      ? { left, top, right, bottom }
      : { left: x, top: y, right: x + one.clientWidth, bottom: y + one.clientHeight };
  };

  /** True if `cover` is allowed to overlap the element `one`, because it is a dialog, a menu or a sticky element. */
  const isAbove = (cover: Element, one: Element): boolean => {
    const opened = cover.closest('dialog, .end-card, .veil, [data-many]');
    if (opened && !opened.contains(one)) return true;
    // The share link banner may cover content that the user can scroll into view.
    const scroller = one.closest('.lanes') ?? stage;
    const canScroll = scroller.scrollHeight > scroller.clientHeight + 1;
    if (cover.closest('.lent-sent') && canScroll) return true;
    for (let at: Element | null = cover; at; at = parentOf(at)) {
      if (styleOf(at).position === 'sticky') return true;
    }
    return false;
  };

  const holds = (one: Element): boolean => {
    const { position, transform, containerType } = styleOf(one);
    return (
      position !== 'static' || transform !== 'none' || (containerType ?? 'normal') !== 'normal'
    );
  };
  /**
   * Returns the part of the box `whole` that the element's ancestors and the viewport leave visible, and the element
   * that clips it (`by`). Returns null if the box is merely scrolled out of view.
   */
  const clipped = (
    one: Element,
    whole: Box,
    isText = false,
  ): { box: Box; by: Element | null } | null => {
    let box = whole;
    let by: Element | null = null;
    let outOfFlow = styleOf(one).position === 'absolute';
    let at: Element | null = one;
    if (styleOf(one).position === 'fixed') at = null;
    else if (
      isText &&
      one instanceof HTMLElement &&
      !['visible', 'inline'].includes(styleOf(one).overflowX)
    )
      at = one;
    else at = parentOf(one);
    for (; at && at !== document.body; at = parentOf(at)) {
      const { display, overflowX, overflowY, position } = styleOf(at);
      if (display === 'contents') continue;
      const clips = overflowX !== 'visible' || overflowY !== 'visible';
      const isSvg = at instanceof SVGElement && !(at instanceof SVGSVGElement);
      if (clips && !isSvg && (!outOfFlow || holds(at))) {
        const edge = insideOf(at);
        const scrollsX = /auto|scroll/u.test(overflowX) && at.scrollWidth > at.clientWidth + 1;
        const scrollsY = /auto|scroll/u.test(overflowY) && at.scrollHeight > at.clientHeight + 1;
        const rest = meet(box, {
          left: overflowX === 'visible' ? -1e6 : edge.left,
          right: overflowX === 'visible' ? 1e6 : edge.right,
          top: overflowY === 'visible' ? -1e6 : edge.top,
          bottom: overflowY === 'visible' ? 1e6 : edge.bottom,
        });
        const lost = { x: wide(box) - wide(rest), y: high(box) - high(rest) };
        if ((scrollsX && lost.x > 1) || (scrollsY && lost.y > 1)) return null;
        if (lost.x > 1.5 || lost.y > 0.3 * high(whole)) by ??= at;
        box = rest;
      }
      if (holds(at)) outOfFlow = position === 'absolute';
      if (position === 'fixed') break;
    }
    const rest = meet(box, { left: 0, top: 0, right: innerWidth, bottom: innerHeight });
    if (wide(box) - wide(rest) > 1.5 || high(box) - high(rest) > 0.3 * high(whole)) {
      by ??= document.body;
    }
    return { box: rest, by };
  };

  // If a panel is open, check only the panel; the page behind it is checked separately.
  const scope =
    document.querySelector('dialog[open]') ?? document.querySelector('.page') ?? document.body;

  /** Returns a box for each line of visible text, trimmed of the font's space above and below. */
  const texts = (): Text[] => {
    const walker = document.createTreeWalker(scope, NodeFilter.SHOW_TEXT);
    const all: Text[] = [];
    const range = document.createRange();
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const of = node.parentElement;
      const words = plain(node.textContent);
      if (!of || words === '' || of.closest('option, script, style, noscript') || !isShown(of)) {
        continue;
      }
      if (alphaOf(styleOf(of).color) === 0) continue;
      range.selectNodeContents(node);
      // Chromium's ranges ignore `textLength`, and give the width that the text would have without it.
      for (const rect of (of.hasAttribute('textLength') ? of : range).getClientRects()) {
        if (rect.width < 1 || rect.height < 1) continue;
        const top = rect.top + 0.22 * rect.height;
        const bottom = rect.bottom - 0.14 * rect.height;
        all.push({ words, of, box: { left: rect.left, right: rect.right, top, bottom } });
      }
    }
    return all;
  };

  /** Returns a text's background: an SVG rect behind it, or the nearest filled or bordered ancestor. */
  const plateOf = ({ of, box }: Text): Element | null => {
    if (of instanceof SVGElement) {
      const text = of.closest('text');
      for (let at = text?.previousElementSibling; at; at = at.previousElementSibling) {
        if (!(at instanceof SVGRectElement) || !paints(at)) continue;
        const plate = at.getBoundingClientRect();
        const isOn =
          plate.left <= box.left + 1 &&
          plate.right > box.left + 2 &&
          plate.top < box.bottom &&
          plate.bottom > box.top;
        if (isOn) return at;
      }
      return null;
    }
    for (let at: Element | null = of; at && at !== document.body; at = parentOf(at)) {
      const style = styleOf(at);
      if (style.display === 'contents') continue;
      if (/auto|scroll/u.test(style.overflowX)) return null;
      const framed = ['Left', 'Right'].every(
        (side) =>
          Number.parseFloat(style.getPropertyValue(`border-${side.toLowerCase()}-width`)) > 0,
      );
      if (framed || (paints(at) && style.display !== 'inline') || style.boxShadow !== 'none') {
        return at;
      }
    }
    return null;
  };

  const checkTexts = (): void => {
    const seen: Text[] = [];
    for (const text of texts()) {
      const { of, words, box } = text;
      const rest = clipped(of, box, true);
      if (!rest) continue;
      const isLeftOut = wide(rest.box) < 1 || high(rest.box) < 1;
      // A fully clipped aria-hidden label is not a defect: its content also appears elsewhere.
      if (isLeftOut && of.closest('[aria-hidden="true"]')) continue;
      // A row of requests may end in an ellipsis: selecting it shows all its text.
      if (rest.by?.matches('.request-table td')) continue;
      if (rest.by) found.add(`text cut off: "${words}" by ${nameOf(rest.by)}`);
      if (wide(rest.box) < 2 || high(rest.box) < 2) continue;
      const plate = plateOf(text)?.getBoundingClientRect();
      if (plate && (box.right > plate.right + 1 || box.left < plate.left - 1)) {
        found.add(`text over its border: "${words}" in ${nameOf(plateOf(text)!)}`);
      }
      const y = (rest.box.top + rest.box.bottom) / 2;
      const covers = [0.08, 0.3, 0.5, 0.7, 0.92].map((part) =>
        // Hit tests are exact only to a pixel, which is a third of a comma's width.
        coverAt(of, rest.box.left + 1 + part * (wide(rest.box) - 2), y),
      );
      const cover = covers.find((one) => one);
      if (cover) {
        if (!isAbove(cover, of)) {
          found.add(`text covered: "${words}" by ${nameOf(cover)}`);
        }
      } else if (covers.includes(null)) seen.push({ ...text, box: rest.box });
    }
    seen.sort((a, b) => a.box.top - b.box.top);
    for (const [i, one] of seen.entries()) {
      for (let j = i + 1; j < seen.length && seen[j]!.box.top < one.box.bottom; j++) {
        const other = seen[j]!;
        if (other.of === one.of) continue;
        const both = meet(one.box, other.box);
        if (wide(both) > 1.5 && high(both) > 2) {
          found.add(`text over text: "${one.words}" and "${other.words}"`);
        }
      }
    }
  };

  /** Finds SVG lines that run through text. Skips the map, whose labels have opaque backgrounds. */
  const checkLines = (): void => {
    for (const { of, words, box } of texts()) {
      const svg = of.closest('svg');
      const { fontSize, paintOrder, strokeWidth: halo } = styleOf(of);
      const isPlate =
        paintOrder.startsWith('stroke') && parseFloat(halo) > 0.45 * parseFloat(fontSize);
      if (!svg || isPlate || of.closest('.map-stage')) continue;
      const inner = { ...box, left: box.left + 2, right: box.right - 2 };
      for (const line of svg.querySelectorAll<SVGGeometryElement>('path, line, polyline')) {
        const { fill, stroke, strokeOpacity, strokeWidth } = styleOf(line);
        const isLine = alphaOf(fill) === 0 || line.tagName === 'line';
        // Ignore hairlines, such as grid lines: text may overlap them.
        const isSeen =
          alphaOf(stroke) * Number(strokeOpacity) > 0.5 && parseFloat(strokeWidth) >= 1.5;
        if (!isLine || !isSeen || !isShown(line)) continue;
        const edge = line.getBoundingClientRect();
        if (wide(meet(edge, inner)) < 0 || high(meet(edge, inner)) < 0) continue;
        const toScreen = line.getScreenCTM()!;
        const length = line.getTotalLength();
        for (let at = 0; at <= length; at += 3) {
          const { x, y } = line.getPointAtLength(at).matrixTransform(toScreen);
          const isIn = x > inner.left && x < inner.right && y > inner.top && y < inner.bottom;
          if (!isIn || coverAt(line, x, y) !== null) continue;
          found.add(`line through text: "${words}" by ${nameOf(line)}`);
          break;
        }
      }
    }
  };

  /** Finds `<select>` elements too narrow for their selected option, which the browser clips. */
  const checkFields = (): void => {
    const brush = document.createElement('canvas').getContext('2d')!;
    for (const field of scope.querySelectorAll('select')) {
      const { color, font, opacity, paddingLeft, paddingRight } = styleOf(field);
      if (!isShown(field) || Number(opacity) === 0 || alphaOf(color) === 0) continue;
      brush.font = font;
      const words = plain(field.selectedOptions[0]?.textContent ?? '');
      const room = field.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
      if (brush.measureText(words).width > room + 1) {
        found.add(`text cut off: "${words}" by its own ${nameOf(field)}`);
      }
    }
  };

  const boxOf = (control: Element): Box => {
    // For a glossary link, use only its first line, because a wrapped link's bounding box would include its neighbours.
    if (control.matches('[data-term]')) return control.getClientRects()[0]!;
    const label = control.closest('label');
    const [own, all] = [control, label ?? control].map((one) => one.getBoundingClientRect());
    return {
      left: Math.min(own!.left, all!.left),
      top: Math.min(own!.top, all!.top),
      right: Math.max(own!.right, all!.right),
      bottom: Math.max(own!.bottom, all!.bottom),
    };
  };
  /** True if a control under 24 px is exempt under WCAG 2.5.8: it is inline in a sentence, or has enough spacing. */
  const isSpared = (control: Element, box: Box, others: readonly Element[]): boolean => {
    const around = plain(control.parentElement?.textContent ?? '').length;
    if (styleOf(control).display === 'inline' && around > plain(control.textContent).length) {
      return true;
    }
    const x = (box.left + box.right) / 2;
    const y = (box.top + box.bottom) / 2;
    const reach = [-11, 11].flatMap((by) => [[x + by, y] as const, [x, y + by] as const]);
    const isReached = ([left, top]: readonly [number, number]): boolean => {
      const at = document.elementFromPoint(left, top);
      return at !== null && (control.contains(at) || isAbove(at, control));
    };
    if (reach.every(isReached)) return true;
    return others.every((other) => {
      if (other === control || other.contains(control) || control.contains(other)) return true;
      if (other.closest('label') === control.closest('label') && control.closest('label'))
        return true;
      const near = boxOf(other);
      const dx = Math.max(near.left - x, 0, x - near.right);
      const dy = Math.max(near.top - y, 0, y - near.bottom);
      return Math.hypot(dx, dy) >= 12;
    });
  };
  const checkControls = (): void => {
    const all = [...document.querySelectorAll(CONTROLS)].filter(
      // Skip the map's network links: they are clicked along their paths, so their bounding boxes are irrelevant.
      (one) =>
        styleOf(one).display !== 'none' &&
        isShown(one.closest('label') ?? one) &&
        !one.closest('.map-cable, [inert]'),
    );
    const dialog = document.querySelector('dialog:modal');
    const inReach = all.filter((one) => !dialog || dialog.contains(one));
    for (const control of inReach) {
      const box = boxOf(control);
      const name =
        `"${plain(control.getAttribute('aria-label') ?? control.textContent).slice(0, 60)}" ` +
        nameOf(control);
      if (wide(box) < 1 || high(box) < 1) continue;
      const rest = clipped(control.closest('label') ?? control, box);
      if (!rest) continue;
      if (rest.by) {
        found.add(`control cut off: ${name} by ${nameOf(rest.by)}`);
        continue;
      }
      const x = (box.left + box.right) / 2;
      const y = (box.top + box.bottom) / 2;
      const cover = coverAt(control.closest('label') ?? control, x, y);
      if (cover && isAbove(cover, control)) continue;
      if (cover) found.add(`control covered: ${name} by ${nameOf(cover)}`);
      const least = Math.min(wide(box), high(box));
      if (least < 23.5 && !isSpared(control, box, inReach)) {
        found.add(`control too small: ${name} ${Math.round(wide(box))}x${Math.round(high(box))}`);
      }
    }
  };

  const check = (): void => {
    checkTexts();
    checkLines();
    checkFields();
    checkControls();
  };
  // Force pointer events on, so that `elementsFromPoint` also finds elements that ignore the pointer.
  const solid = new CSSStyleSheet();
  solid.replaceSync(`* {
    pointer-events: auto !important;
    scroll-behavior: auto !important;
    content-visibility: visible !important;
  }`);
  const sheets = [...document.adoptedStyleSheets];
  document.adoptedStyleSheets = [...sheets, solid];
  check();
  for (const one of [scope, ...scope.querySelectorAll('*')]) {
    // The content of a closed `details` keeps outdated sizes.
    if (!one.checkVisibility()) continue;
    const { overflowX, overflowY } = styleOf(one);
    const isPicture = one.querySelector('table, svg, pre') !== null;
    if (/auto|scroll/u.test(overflowX) && one.scrollWidth > one.clientWidth + 1 && !isPicture) {
      found.add(`scrolls sideways: ${nameOf(one)} by ${one.scrollWidth - one.clientWidth} px`);
    }
    if (!/auto|scroll/u.test(overflowY) || one.scrollHeight <= one.clientHeight + 1) continue;
    const before = one.scrollTop;
    const end = one.scrollHeight - one.clientHeight;
    for (let top = before; top < end;) {
      top = Math.min(end, top + Math.max(40, 0.7 * one.clientHeight));
      one.scrollTop = top;
      check();
    }
    one.scrollTop = before;
  }
  document.adoptedStyleSheets = sheets;
  return [...found];
}

export const layoutDefects = (page: Page): Promise<string[]> => page.evaluate(findDefects);
