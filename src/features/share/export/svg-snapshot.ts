/** Snapshots an on-page SVG with its computed styles inlined, since the page's stylesheets are not exported. */

/** The stroke properties to inline. A property is omitted if it has the default value given here. */
const STROKE_DEFAULTS: Readonly<Record<string, string>> = {
  'stroke-width': '1',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'stroke-dasharray': 'none',
};
const TYPE: Readonly<Record<string, string>> = {
  'font-size': '',
  'font-weight': '400',
  'letter-spacing': 'normal',
  'paint-order': 'normal',
  'text-anchor': 'start',
};
const SHAPES = new Set(['path', 'circle', 'ellipse', 'rect', 'line', 'text', 'tspan', 'use']);
/** Attributes needed only for page styling, keyboard use and screen readers; removed on export. */
const PAGE_ONLY_ATTRIBUTES = /^(class|style|role|tabindex|aria-.*|data-.*)$/;

interface Paint {
  readonly colour: string;
  readonly opacity: number;
}

const NOTHING: Paint = { colour: 'none', opacity: 0 };

const hex = (part: number): string => Math.round(part).toString(16).padStart(2, '0');

/** Splits a computed fill or stroke into a hex colour and an opacity, which any SVG viewer can read. */
export function paintOf(value: string): Paint {
  const pattern = /^url\("?[^"#]*#([^")]+)"?\)/.exec(value);
  if (pattern) return { colour: `url(#${pattern[1]})`, opacity: 1 };
  const numbers = value.match(/[\d.]+(?:e-?\d+)?/g)?.map(Number) ?? [];
  const [red = 0, green = 0, blue = 0, opacity = 1] = numbers;
  if (value === 'none' || numbers.length < 3 || opacity === 0) return NOTHING;
  // Channels range up to 1 in `color(srgb 0 0.5 1)` and up to 255 in `rgb(0, 128, 255)`.
  const scale = value.startsWith('color(') ? 255 : 1;
  return { colour: `#${[red, green, blue].map((part) => hex(part * scale)).join('')}`, opacity };
}

function unseen(style: CSSStyleDeclaration): boolean {
  const [a = 1, b = 0, c = 0, d = 1] =
    style.transform.match(/-?[\d.]+(?:e-?\d+)?/g)?.map(Number) ?? [];
  const { display, visibility, opacity } = style;
  return display === 'none' || visibility === 'hidden' || opacity === '0' || a * d - b * c === 0;
}

const plain = (value: string): string => value.replace(/(\d)px\b/g, '$1');

/** Inlines the computed style on a cloned shape. Returns true if it has a visible fill or stroke. */
function inlineStyle(copy: Element, style: CSSStyleDeclaration): boolean {
  let seen = false;
  for (const part of ['fill', 'stroke'] as const) {
    const { colour, opacity } = paintOf(style.getPropertyValue(part));
    const shown = opacity * Number(style.getPropertyValue(`${part}-opacity`) || 1);
    copy.removeAttribute(`${part}-opacity`);
    copy.setAttribute(part, shown === 0 ? 'none' : colour);
    if (shown > 0 && shown < 1) copy.setAttribute(`${part}-opacity`, String(shown));
    seen ||= shown > 0;
  }
  const styles =
    copy.localName === 'text' || copy.localName === 'tspan'
      ? { ...STROKE_DEFAULTS, ...TYPE }
      : STROKE_DEFAULTS;
  for (const [name, usual] of Object.entries(styles)) {
    const value = plain(style.getPropertyValue(name));
    if (value === '' || value === usual) copy.removeAttribute(name);
    else copy.setAttribute(name, value);
  }
  return seen;
}

/** Recursively inlines the styles of `shown` into its clone. Returns false if the element should be dropped. */
function inlineStyles(shown: Element, copy: Element, defined = false): boolean {
  const style = getComputedStyle(shown);
  if (!defined && unseen(style)) return false;
  for (const name of copy.getAttributeNames()) {
    if (PAGE_ONLY_ATTRIBUTES.test(name)) copy.removeAttribute(name);
  }
  // Keep definitions even if they are invisible themselves, because other elements reference them.
  const inside = defined || ['defs', 'clipPath', 'pattern', 'mask'].includes(copy.localName);
  const clonedChildren = [...copy.children];
  for (const [i, child] of [...shown.children].entries()) {
    const twin = clonedChildren[i]!;
    if (!inlineStyles(child, twin, inside)) twin.remove();
  }
  if (style.opacity !== '1' && style.opacity !== '') copy.setAttribute('opacity', style.opacity);
  const clip = paintOf(style.clipPath).colour;
  if (clip.startsWith('url')) copy.setAttribute('clip-path', clip);
  if (SHAPES.has(copy.localName)) return inlineStyle(copy, style) || defined;
  return copy.childElementCount > 0;
}

/** Serialises the children of an on-page SVG for embedding. */
export function svgSnapshot(shown: SVGSVGElement): string {
  const copy = shown.cloneNode(true) as SVGSVGElement;
  inlineStyles(shown, copy);
  const writer = new XMLSerializer();
  return Array.from(copy.children, (child) => writer.serializeToString(child)).join('');
}
