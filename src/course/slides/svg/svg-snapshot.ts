/** Snapshots an on-page SVG with its computed styles inlined, since the page's stylesheets are not exported. */
import { transformAroundOrigin, cssTransformMatrix, parsePaint } from './css-values.ts';
import { rectAttributes, roundToHundredths, svgTag } from './markup.ts';

/** The stroke properties to inline. A property is omitted if it has the default value given here. */
const STROKE_DEFAULTS: Readonly<Record<string, string>> = {
  'stroke-width': '1',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0',
};
const TYPE: Readonly<Record<string, string>> = {
  'dominant-baseline': 'auto',
  'font-size': '',
  'font-style': 'normal',
  'font-weight': '400',
  'letter-spacing': 'normal',
  'paint-order': 'normal',
  'text-anchor': 'start',
};
const SHAPES = new Set([
  'path',
  'circle',
  'ellipse',
  'rect',
  'line',
  'polyline',
  'polygon',
  'text',
  'tspan',
  'use',
]);
const DEFINITIONS = new Set(['defs', 'clipPath', 'pattern', 'mask', 'linearGradient']);
/** Attributes needed only for page styling, keyboard use and screen readers; removed on export. */
const PAGE_ONLY_ATTRIBUTES = /^(class|style|role|tabindex|aria-.*|data-.*)$/;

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
    const { colour, opacity } = parsePaint(style.getPropertyValue(part));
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
    // Omit an attribute that has its default value, except on a `tspan`. Without the attribute, a
    // `tspan` would inherit the value of its `text` element, which may differ from the default.
    if (value === '' || (value === usual && copy.localName !== 'tspan')) copy.removeAttribute(name);
    else copy.setAttribute(name, value);
  }
  return seen;
}

/** Scales path data or a list of points. Arcs are not handled. */
export function scaledPath(data: string, x: number, y: number): string {
  let command = '';
  let index = 0;
  return data.replaceAll(/-?\d*\.?\d+(?:e[-+]?\d+)?|([a-z])/gi, (token, letter?: string) => {
    if (letter) {
      command = letter.toUpperCase();
      index = 0;
      return token;
    }
    const isAcross = command === 'H' || (command !== 'V' && index++ % 2 === 0);
    return ` ${roundToHundredths(Number(token) * (isAcross ? x : y))}`;
  });
}

/**
 * Emulates `vector-effect: non-scaling-stroke`, which many programs ignore, by scaling the shape's
 * coordinates instead of the whole shape.
 */
function unscaleStroke(shown: SVGGraphicsElement, copy: Element): void {
  const { a: x, d: y } = shown.getCTM() ?? new DOMMatrix();
  if (copy.matches('circle, ellipse, [d*=a i]') || x * y === 0)
    return copy.setAttribute('vector-effect', 'non-scaling-stroke');
  for (const attribute of copy.attributes) {
    const { name, value } = attribute;
    if (/^(d|points|x\d?|width)$/.test(name)) attribute.value = scaledPath(value, x, y).trim();
    else if (/^(y\d?|height)$/.test(name)) attribute.value = scaledPath(value, y, y).trim();
  }
  const before = copy.getAttribute('transform') ?? '';
  copy.setAttribute('transform', `${before} scale(${1 / x} ${1 / y})`.trim());
}

function inlineTransform(shown: SVGGraphicsElement, copy: Element, style: CSSStyleDeclaration) {
  const matrix = cssTransformMatrix(style);
  if (!matrix.isIdentity) {
    const box = style.transformBox === 'fill-box' ? shown.getBBox() : { x: 0, y: 0 };
    copy.setAttribute('transform', transformAroundOrigin(matrix, style, box));
  }
  if (style.vectorEffect === 'non-scaling-stroke' && shown instanceof SVGGeometryElement)
    unscaleStroke(shown, copy);
}

/**
 * Draws a label's outline (its halo) as a separate copy behind the label. SVG 1.1 has no
 * `paint-order`, and would draw the outline over the letters.
 */
function separateHalo(text: Element): void {
  const halo = text.cloneNode(true) as Element;
  halo.setAttribute('aria-hidden', 'true');
  text.before(halo);
  for (const part of [text, ...text.children]) part.setAttribute('stroke', 'none');
}

/** Recursively inlines the styles of `shown` into its clone. Returns false if the element should be dropped. */
function inlineStyles(shown: Element, copy: Element, defined = false): boolean {
  const style = getComputedStyle(shown);
  if (!defined && unseen(style)) return false;
  for (const name of copy.getAttributeNames()) {
    if (PAGE_ONLY_ATTRIBUTES.test(name)) copy.removeAttribute(name);
  }
  // Keep definitions even if they are invisible themselves, because other elements reference them.
  const inside = defined || DEFINITIONS.has(copy.localName);
  const clonedChildren = [...copy.children];
  for (const [i, child] of [...shown.children].entries()) {
    const twin = clonedChildren[i]!;
    if (!inlineStyles(child, twin, inside)) twin.remove();
  }
  if (style.opacity !== '1' && style.opacity !== '') copy.setAttribute('opacity', style.opacity);
  const clip = parsePaint(style.clipPath).colour;
  if (clip.startsWith('url')) copy.setAttribute('clip-path', clip);
  if (shown instanceof SVGGraphicsElement) inlineTransform(shown, copy, style);
  if (copy.localName === 'stop')
    copy.setAttribute('stop-color', parsePaint(style.stopColor).colour);
  if (!SHAPES.has(copy.localName)) return defined || copy.childElementCount > 0;
  const isSeen = inlineStyle(copy, style);
  if (copy.localName === 'text' && copy.hasAttribute('paint-order')) separateHalo(copy);
  return isSeen || defined;
}

/** Returns standalone markup for the on-page SVG `shown`, with its computed styles inlined. */
export function svgSnapshot(shown: SVGSVGElement, box: DOMRect): string {
  const copy = shown.cloneNode(true) as SVGSVGElement;
  if (!inlineStyles(shown, copy)) return '';
  const writer = new XMLSerializer();
  return svgTag(
    'svg',
    {
      ...rectAttributes(box),
      viewBox: shown.getAttribute('viewBox') ?? false,
      preserveAspectRatio: shown.getAttribute('preserveAspectRatio') ?? false,
      overflow: getComputedStyle(shown).overflowX === 'visible' && 'visible',
    },
    Array.from(copy.children, (child) => writer.serializeToString(child)).join(''),
  );
}
