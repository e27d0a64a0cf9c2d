/** Draws an element's CSS box as SVG: its unblurred shadows, background, borders and outline. */
import { argumentsOf, painted, paintOf, pixels, split } from './css-values.ts';
import { linearGradient } from './gradient.ts';
import { group, placeOf, rounded, tag } from './markup.ts';
import type { Definitions } from './markup.ts';

export interface Box {
  readonly rect: DOMRect;
  readonly style: CSSStyleDeclaration;
}

const CORNERS = ['top-left', 'top-right', 'bottom-right', 'bottom-left'];
const SIDES = ['top', 'right', 'bottom', 'left'];

const pathOf = (...parts: readonly (string | number)[]): string =>
  parts.map((part) => (typeof part === 'number' ? rounded(part) : part)).join(' ');

/**
 * Returns SVG path data for the box's rounded outline, shrunk by `inset` and shifted by `dx` and
 * `dy`.
 */
export function edgeOf({ rect, style }: Box, inset = 0, dx = 0, dy = 0): string {
  const shorter = Math.min(rect.width, rect.height);
  const [a = 0, b = 0, c = 0, d = 0] = CORNERS.map((corner) => {
    const [radius = ''] = split(style.getPropertyValue(`border-${corner}-radius`), ' ');
    const outer = Math.min(shorter / 2, pixels(radius, shorter));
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
export function polygonOf({ rect, style }: Box): string | null {
  if (!style.clipPath.startsWith('polygon')) return null;
  const points = argumentsOf(style.clipPath).flatMap((point) => {
    const [x = '', y = ''] = split(point, ' ');
    return [rect.x + pixels(x, rect.width), rect.y + pixels(y, rect.height)];
  });
  return pathOf('M', ...points, 'Z');
}

/**
 * Draws the box's inset or outer shadows. Blurred shadows are left out, because they would need SVG
 * filters, which printing rasterizes.
 */
function shadows(box: Box, isInset: boolean): string {
  const drawn = split(box.style.boxShadow, ',').map((shadow) => {
    const [colour = '', ...lengths] = split(shadow, ' ');
    const [dx, dy, blur, spread = 0] = lengths.map((length) => pixels(length));
    if (blur !== 0 || shadow.endsWith('inset') !== isInset) return '';
    const d = edgeOf(box) + edgeOf(box, isInset ? spread : -spread, dx, dy);
    return tag('path', { d, 'fill-rule': 'evenodd', ...painted('fill', colour) });
  });
  return drawn.toReversed().join('');
}

function gradients({ rect, style }: Box, definitions: Definitions): string {
  const drawn = split(style.backgroundImage, ',').map((image, index) => {
    if (!image.includes('linear-gradient(')) return '';
    const layer = (list: string): string[] => split(split(list, ',')[index] ?? '', ' ');
    const size = layer(style.backgroundSize.replaceAll('auto', '100%'));
    const width = pixels(size[0] ?? '100%', rect.width);
    const height = pixels(size[1] ?? '100%', rect.height);
    if (width * height === 0) return '';
    const [left = '', top = ''] = layer(style.backgroundPosition);
    const x = rect.x + pixels(left, rect.width - width);
    const tile = new DOMRect(x, rect.y + pixels(top, rect.height - height), width, height);
    const fill = linearGradient(image, tile, definitions);
    if (
      layer(style.backgroundRepeat)[0] === 'no-repeat' ||
      size.every((length) => length === '100%')
    )
      return tag('rect', { ...placeOf(tile), fill });
    const transform = `translate(${-tile.x} ${-tile.y})`;
    const pattern = definitions.add(
      'pattern',
      { ...placeOf(tile), patternUnits: 'userSpaceOnUse' },
      tag('rect', { ...placeOf(tile), fill, transform }),
    );
    return tag('rect', { ...placeOf(rect), fill: pattern });
  });
  return drawn.toReversed().join('');
}

function lineOf(style: CSSStyleDeclaration, property: string) {
  const read = (part: string): string => style.getPropertyValue(`${property}-${part}`);
  const width = read('style') === 'none' ? 0 : pixels(read('width'));
  const dash = { dashed: 3 * width, dotted: width }[read('style')];
  const isSeen = width > 0 && paintOf(read('color')).opacity > 0;
  const attributes = {
    fill: 'none',
    ...painted('stroke', read('color')),
    'stroke-width': width,
    'stroke-dasharray': dash !== undefined && `${dash} ${2 * width}`,
  };
  return { width, draw: (d: string) => (isSeen ? tag('path', { d, ...attributes }) : '') };
}

function borders(box: Box, definitions: Definitions): string {
  const lines = SIDES.map((side) => lineOf(box.style, `border-${side}`));
  if (new Set(lines.map(({ draw }) => draw(''))).size === 1)
    return lines[0]!.draw(edgeOf(box, lines[0]!.width / 2));
  // The sides differ, so draw each separately. Mitred corners are drawn only for a box that is
  // mostly border, such as a CSS triangle.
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
    return group({ 'clip-path': definitions.clipPath(mitre) }, line);
  });
  return sides.join('');
}

export function drawBox(box: Box, definitions: Definitions): string {
  const { rect, style } = box;
  if (rect.width * rect.height === 0) return '';
  const hasColour = paintOf(style.backgroundColor).opacity > 0;
  const inside = gradients(box, definitions) + shadows(box, true);
  const outline = lineOf(style, 'outline');
  return [
    shadows(box, false),
    hasColour ? tag('path', { d: edgeOf(box), ...painted('fill', style.backgroundColor) }) : '',
    inside && group({ 'clip-path': definitions.clipPath(edgeOf(box)) }, inside),
    borders(box, definitions),
    outline.draw(edgeOf(box, -pixels(style.outlineOffset) - outline.width / 2)),
  ].join('');
}
