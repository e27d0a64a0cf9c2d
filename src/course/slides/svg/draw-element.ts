/**
 * Redraws any DOM subtree as plain SVG shapes and text, because slide programs do not render
 * `foreignObject`.
 *
 * The browser has already done the layout. So each element is only measured, and then drawn at its
 * viewport coordinates with its computed style.
 *
 * SVG has no z-index, so stacking is emulated. Each positioned element is moved out of its
 * ancestors, and becomes a layer of its nearest stacking context. The layers are sorted by z-index.
 * Each layer is wrapped in the clip paths of the ancestors that it was moved out of.
 */
import { drawBox, boxOutlinePath, clipPolygonPath } from './box.ts';
import type { CssBox } from './box.ts';
import { transformAroundOrigin, cssTransformMatrix } from './css-values.ts';
import { defineLinearGradient } from './gradient.ts';
import { SvgDefinitions, svgGroup, rectAttributes, svgTag } from './markup.ts';
import { svgSnapshot } from './svg-snapshot.ts';
import { drawField, drawListMarker, drawText } from './text.ts';

type Styled = HTMLElement | SVGSVGElement;

interface Layer {
  zIndex: number;
  markup: string;
}

interface Context {
  readonly definitions: SvgDefinitions;
  readonly canvases: ReadonlyMap<Element, string>;
  /** The positioned elements of the nearest stacking context, in document order. */
  readonly layers: Layer[];
  /** The clip paths of the ancestors between the nearest stacking context and the element. */
  readonly clips: readonly string[];
  /** The boxes of all ancestors that hide their overflow. */
  readonly viewports: readonly DOMRect[];
  /** True if an ancestor has `text-decoration: line-through`. */
  readonly isStruck: boolean;
}

const overlap = (a: DOMRect, b: DOMRect): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/**
 * Draws a `::before` or `::after` pseudo-element. It cannot be measured, so it is temporarily
 * replaced by a real element with the same styles.
 */
function drawPseudo(element: HTMLElement, which: 'before' | 'after', context: Context): string {
  const style = getComputedStyle(element, `::${which}`);
  const text = /^"((?:[^"\\]|\\.)*)"/.exec(style.content)?.[1];
  if (text === undefined || style.display === 'none') return '';
  const copy = document.createElement('slide-pseudo');
  for (const name of style) copy.style.setProperty(name, style.getPropertyValue(name));
  copy.textContent = text.replaceAll(/\\a ?/g, '\n').replaceAll(/\\(.)/g, '$1');
  element.dataset['slidePseudo'] = which;
  element[which === 'before' ? 'prepend' : 'append'](copy);
  try {
    return draw(copy, context);
  } finally {
    copy.remove();
    delete element.dataset['slidePseudo'];
  }
}

function drawContent(element: Styled, box: CssBox, context: Context): string {
  const { rect, style } = box;
  const ifVisible = (make: () => string): string => (style.visibility === 'visible' ? make() : '');
  if (element instanceof SVGSVGElement) return svgSnapshot(element, rect);
  if (element instanceof HTMLCanvasElement)
    return ifVisible(() => svgTag('svg', rectAttributes(rect), context.canvases.get(element)));
  if (element instanceof HTMLImageElement && element.src.startsWith('data:'))
    return ifVisible(() => svgTag('image', { ...rectAttributes(rect), href: element.src }));
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement)
    return ifVisible(() => drawField(element, box));
  const isInView = (line: DOMRect) =>
    context.viewports.every((viewport) => overlap(viewport, line));
  const isFolded = element instanceof HTMLDetailsElement && !element.open;
  const children: Node[] = [
    ...(isFolded ? element.querySelectorAll(':scope > summary') : element.childNodes),
  ];
  return [
    element instanceof HTMLLIElement ? ifVisible(() => drawListMarker(element, box)) : '',
    drawPseudo(element, 'before', context),
    ...children.map((child) => {
      if (child instanceof Text)
        return ifVisible(() => drawText(child, style, context.isStruck, isInView));
      return child instanceof HTMLElement || child instanceof SVGSVGElement
        ? draw(child, context)
        : '';
    }),
    drawPseudo(element, 'after', context),
  ].join('');
}

function maskOf({ rect, style }: CssBox, definitions: SvgDefinitions): string | false {
  if (!style.maskImage?.includes('linear-gradient(')) return false;
  // Make the gradient white, but keep its alpha values. A CSS mask uses only alpha, whereas an SVG
  // mask also uses luminance, so the two have the same effect only in white.
  const white = style.maskImage.replaceAll(/(rgba?\()\d+, \d+, \d+/g, '$1 255, 255, 255');
  const fill = defineLinearGradient(white, rect, definitions);
  const place = rectAttributes(rect);
  return definitions.add(
    'mask',
    { ...place, maskUnits: 'userSpaceOnUse' },
    svgTag('rect', { ...place, fill }),
  );
}

function drawUntransformed(element: Styled, outer: Context, isStacking: boolean): string {
  const { definitions } = outer;
  const style = getComputedStyle(element);
  const box = { rect: element.getBoundingClientRect(), style };
  const hidesOverflow =
    style.overflowY !== 'visible' &&
    element instanceof HTMLElement &&
    !/^(inline|contents)$/.test(style.display);
  const clip = hidesOverflow && definitions.clipPath(boxOutlinePath(box, element.clientTop));
  const own: Layer[] = [];
  const content = drawContent(element, box, {
    ...outer,
    layers: isStacking ? own : outer.layers,
    clips: [...(isStacking ? [] : outer.clips), ...(clip ? [clip] : [])],
    viewports: clip ? [...outer.viewports, box.rect] : outer.viewports,
    isStruck: outer.isStruck || style.textDecorationLine.includes('line-through'),
  });
  const rects = style.visibility === 'visible' ? [...element.getClientRects()] : [];
  const layers = [{ zIndex: -0.5, markup: svgGroup({ 'clip-path': clip }, content) }, ...own];
  const polygon = clipPolygonPath(box);
  return svgGroup(
    {
      opacity: style.opacity !== '1' && style.opacity,
      'clip-path': polygon !== null && definitions.clipPath(polygon),
      mask: maskOf(box, definitions),
    },
    [
      ...rects.map((rect) => drawBox({ rect, style }, definitions)),
      ...layers.toSorted((a, b) => a.zIndex - b.zIndex).map(({ markup }) => markup),
    ].join(''),
  );
}

/**
 * Draws an element that has a CSS transform. It is measured with the transform switched off, and
 * the transform is then applied to the drawing.
 */
function drawTransformed(element: Styled, matrix: DOMMatrix, context: Context): string {
  element.dataset['slideUpright'] = '';
  try {
    const transform = transformAroundOrigin(
      matrix,
      getComputedStyle(element),
      element.getBoundingClientRect(),
    );
    return svgGroup({ transform }, drawUntransformed(element, { ...context, viewports: [] }, true));
  } finally {
    delete element.dataset['slideUpright'];
  }
}

/**
 * Returns the element's SVG markup. If the element is positioned or forms a stacking context, its
 * markup is added to `context.layers` instead, and the function returns ''.
 */
function draw(element: Styled, context: Context): string {
  const style = getComputedStyle(element);
  const isForScreenReaders = style.clipPath === 'inset(50%)';
  if (style.display === 'none' || style.opacity === '0' || isForScreenReaders) return '';
  const matrix = cssTransformMatrix(style);
  const isStacking =
    !matrix.isIdentity ||
    style.zIndex !== 'auto' ||
    style.opacity !== '1' ||
    style.isolation === 'isolate';
  if (!isStacking && style.position === 'static') return drawUntransformed(element, context, false);
  const layer = { zIndex: Number(style.zIndex) || 0, markup: '' };
  context.layers.push(layer);
  layer.markup = context.clips.reduce(
    (markup, clip) => svgGroup({ 'clip-path': clip }, markup),
    matrix.isIdentity
      ? drawUntransformed(element, context, isStacking)
      : drawTransformed(element, matrix, context),
  );
  return '';
}

/**
 * Returns SVG markup that redraws `element` and its descendants. `canvases` supplies the markup for
 * each canvas inside it.
 */
export function drawElementAsSvg(element: HTMLElement, canvases: Context['canvases']): string {
  const definitions = new SvgDefinitions();
  const context = { definitions, canvases, layers: [], clips: [], viewports: [], isStruck: false };
  const markup = drawUntransformed(element, context, true);
  return svgTag('defs', {}, definitions.markup) + markup;
}
