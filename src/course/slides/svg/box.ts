/** Draws an element's CSS box as SVG: its unblurred shadows, background, borders and outline. */
import {
  cssFunctionArguments,
  paintAttributes,
  parsePaint,
  toPixels,
  splitCssValue,
} from './css-values.ts';
import { defineLinearGradient } from './gradient.ts';
import { svgGroup, rectAttributes, roundToHundredths, svgTag } from './markup.ts';
import type { SvgDefinitions } from './markup.ts';

export interface CssBox {
  readonly rect: DOMRect;
  readonly style: CSSStyleDeclaration;
}

const CORNERS = ['top-left', 'top-right', 'bottom-right', 'bottom-left'];
const SIDES = ['top', 'right', 'bottom', 'left'];

const pathOf = (...parts: readonly (string | number)[]): string =>
  parts.map((part) => (typeof part === 'number' ? roundToHundredths(part) : part)).join(' ');

/**
 * Returns SVG path data for the box's rounded outline, shrunk by `inset` and shifted by `dx` and
 * `dy`.
 */
export function boxOutlinePath({ rect, style }: CssBox, inset = 0, dx = 0, dy = 0): string {
  const shorter = Math.min(rect.width, rect.height);
  const [a = 0, b = 0, c = 0, d = 0] = CORNERS.map((corner) => {
    const [radius = ''] = splitCssValue(style.getPropertyValue(`border-${corner}-radius`), ' ');
    const outer = Math.min(shorter / 2, toPixels(radius, shorter));
    return outer && Math.max(0, outer - inset);
  });
  const left = rect.left + inset + dx;
  const right = rect.right - inset + dx;
  const top = rect.top + inset + dy;
  const bottom = rect.bottom - inset + dy;
  const arc = (r: number, x: number, y: number) => (r ? pathOf('a', r, r, '0 0 1', x, y) : '');
  return (
    pathOf('M', left + a, top, 'H', right - b, arc(b, b, b), 'V', bottom - c, arc(c, -c, c)) +
    pathOf('H', left + d, arc(d, -d, -d), 'V', top + a, arc(a, a, -a), 'Z')
  );
}

/**
 * Returns SVG path data for the box's `clip-path: polygon()`, or null for any other `clip-path`.
 */
export function clipPolygonPath({ rect, style }: CssBox): string | null {
  if (!style.clipPath.startsWith('polygon')) return null;
  const points = cssFunctionArguments(style.clipPath).flatMap((point) => {
    const [x = '', y = ''] = splitCssValue(point, ' ');
    return [rect.x + toPixels(x, rect.width), rect.y + toPixels(y, rect.height)];
  });
  return pathOf('M', ...points, 'Z');
}

/**
 * Draws the box's inset or outer shadows. Blurred shadows are left out, because they would need SVG
 * filters, which printing rasterizes.
 */
function shadows(box: CssBox, isInset: boolean): string {
  const drawn = splitCssValue(box.style.boxShadow, ',').map((shadow) => {
    const [colour = '', ...lengths] = splitCssValue(shadow, ' ');
    const [dx, dy, blur, spread = 0] = lengths.map((length) => toPixels(length));
    if (blur !== 0 || shadow.endsWith('inset') !== isInset) return '';
    const d = boxOutlinePath(box) + boxOutlinePath(box, isInset ? spread : -spread, dx, dy);
    return svgTag('path', { d, 'fill-rule': 'evenodd', ...paintAttributes('fill', colour) });
  });
  return drawn.toReversed().join('');
}

function gradients({ rect, style }: CssBox, definitions: SvgDefinitions): string {
  const drawn = splitCssValue(style.backgroundImage, ',').map((image, index) => {
    if (!image.includes('linear-gradient(')) return '';
    const layer = (list: string): string[] =>
      splitCssValue(splitCssValue(list, ',')[index] ?? '', ' ');
    const size = layer(style.backgroundSize.replaceAll('auto', '100%'));
    const width = toPixels(size[0] ?? '100%', rect.width);
    const height = toPixels(size[1] ?? '100%', rect.height);
    if (width * height === 0) return '';
    const [left = '', top = ''] = layer(style.backgroundPosition);
    const x = rect.x + toPixels(left, rect.width - width);
    const tile = new DOMRect(x, rect.y + toPixels(top, rect.height - height), width, height);
    const fill = defineLinearGradient(image, tile, definitions);
    if (
      layer(style.backgroundRepeat)[0] === 'no-repeat' ||
      size.every((length) => length === '100%')
    )
      return svgTag('rect', { ...rectAttributes(tile), fill });
    const transform = `translate(${-tile.x} ${-tile.y})`;
    const pattern = definitions.add(
      'pattern',
      { ...rectAttributes(tile), patternUnits: 'userSpaceOnUse' },
      svgTag('rect', { ...rectAttributes(tile), fill, transform }),
    );
    return svgTag('rect', { ...rectAttributes(rect), fill: pattern });
  });
  return drawn.toReversed().join('');
}

function lineOf(style: CSSStyleDeclaration, property: string) {
  const read = (part: string): string => style.getPropertyValue(`${property}-${part}`);
  const width = read('style') === 'none' ? 0 : toPixels(read('width'));
  const dash = { dashed: 3 * width, dotted: width }[read('style')];
  const isSeen = width > 0 && parsePaint(read('color')).opacity > 0;
  const attributes = {
    fill: 'none',
    ...paintAttributes('stroke', read('color')),
    'stroke-width': width,
    'stroke-dasharray': dash !== undefined && `${dash} ${2 * width}`,
  };
  return { width, draw: (d: string) => (isSeen ? svgTag('path', { d, ...attributes }) : '') };
}

function borders(box: CssBox, definitions: SvgDefinitions): string {
  const lines = SIDES.map((side) => lineOf(box.style, `border-${side}`));
  if (new Set(lines.map(({ draw }) => draw(''))).size === 1)
    return lines[0]!.draw(boxOutlinePath(box, lines[0]!.width / 2));
  // The four borders differ, so draw each separately. Their corners are joined diagonally only if
  // the box is mostly border, as a CSS triangle is.
  const { left, top, right, bottom, width, height } = box.rect;
  const [t = 0, r = 0, b = 0, l = 0] = lines.map((line) => line.width);
  const depth = Math.min(width / (l + r), height / (t + b));
  const outer = [
    pathOf(left, top),
    pathOf(right, top),
    pathOf(right, bottom),
    pathOf(left, bottom),
  ];
  const x1 = left + l * depth;
  const y1 = top + t * depth;
  const x2 = right - r * depth;
  const y2 = bottom - b * depth;
  const inner = [pathOf(x1, y1), pathOf(x2, y1), pathOf(x2, y2), pathOf(x1, y2)];
  const straight = [
    pathOf('M', left, top + t / 2, 'H', right),
    pathOf('M', right - r / 2, top, 'V', bottom),
    pathOf('M', left, bottom - b / 2, 'H', right),
    pathOf('M', left + l / 2, top, 'V', bottom),
  ];
  const sides = lines.map(({ draw }, side) => {
    const next = (side + 1) % 4;
    const line = draw(straight[side]!);
    if (!line || depth > 2) return line;
    const mitre = `M${outer[side]} ${outer[next]} ${inner[next]} ${inner[side]}Z`;
    return svgGroup({ 'clip-path': definitions.clipPath(mitre) }, line);
  });
  return sides.join('');
}

export function drawBox(box: CssBox, definitions: SvgDefinitions): string {
  const { rect, style } = box;
  if (rect.width * rect.height === 0) return '';
  const hasColour = parsePaint(style.backgroundColor).opacity > 0;
  const inside = gradients(box, definitions) + shadows(box, true);
  const outline = lineOf(style, 'outline');
  return [
    shadows(box, false),
    hasColour
      ? svgTag('path', {
          d: boxOutlinePath(box),
          ...paintAttributes('fill', style.backgroundColor),
        })
      : '',
    inside && svgGroup({ 'clip-path': definitions.clipPath(boxOutlinePath(box)) }, inside),
    borders(box, definitions),
    outline.draw(boxOutlinePath(box, -toPixels(style.outlineOffset) - outline.width / 2)),
  ].join('');
}
