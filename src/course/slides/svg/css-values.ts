/** Parses computed CSS values (colours, lengths and transforms) for the SVG export of slides. */
import { sum } from 'd3-array';
import type { SvgAttributes } from './markup.ts';

interface Paint {
  readonly colour: string;
  readonly opacity: number;
}

const NOTHING: Paint = { colour: 'none', opacity: 0 };

const hex = (part: number): string => Math.round(part).toString(16).padStart(2, '0');

/** Splits a computed fill or stroke into a hex colour and an opacity, which any SVG viewer can read. */
export function parsePaint(value: string): Paint {
  const pattern = /^url\("?[^"#]*#([^")]+)"?\)/.exec(value);
  if (pattern) return { colour: `url(#${pattern[1]})`, opacity: 1 };
  const rgb = /^(ok)?l(ab|ch)\(/.test(value) ? inRgb(value) : value;
  const numbers = rgb.match(/[\d.]+(?:e-?\d+)?/g)?.map(Number) ?? [];
  const [red = 0, green = 0, blue = 0, opacity = 1] = numbers;
  if (value === 'none' || numbers.length < 3 || opacity === 0) return NOTHING;
  // Channels range up to 1 in `color(srgb 0 0.5 1)` and up to 255 in `rgb(0, 128, 255)`.
  const scale = value.startsWith('color(') ? 255 : 1;
  return { colour: `#${[red, green, blue].map((part) => hex(part * scale)).join('')}`, opacity };
}

function inRgb(colour: string): string {
  const context = document.createElement('canvas').getContext('2d')!;
  context.fillStyle = colour;
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = context.getImageData(0, 0, 1, 1).data;
  return `rgba(${red}, ${green}, ${blue}, ${alpha! / 255})`;
}

/** Returns the SVG attributes that fill or stroke a shape with a computed CSS colour. */
export function paintAttributes(part: 'fill' | 'stroke', value: string): SvgAttributes {
  const { colour, opacity } = parsePaint(value);
  return { [part]: colour, [`${part}-opacity`]: opacity > 0 && opacity < 1 && opacity };
}

/** Splits a CSS value at each separator that is outside parentheses. */
export function splitCssValue(value: string, separator: ',' | ' '): string[] {
  const parts = [''];
  let depth = 0;
  for (const letter of value) {
    depth += Number(letter === '(') - Number(letter === ')');
    if (letter === separator && depth === 0) parts.push('');
    else parts[parts.length - 1] += letter;
  }
  return parts.map((part) => part.trim()).filter(Boolean);
}

export const cssFunctionArguments = (call: string): string[] =>
  splitCssValue(call.slice(call.indexOf('(') + 1, -1), ',');

/**
 * Converts a CSS length to px. It also accepts a percentage of `whole`, or a `calc()` that adds a
 * length and a percentage.
 */
export function toPixels(value: string, whole = 0): number {
  const terms = value.replaceAll(' ', '').matchAll(/(-?[\d.]+(?:e[-+]?\d+)?)(%?)/g);
  return sum([...terms], ([, amount, percent]) => Number(amount) * (percent ? whole / 100 : 1));
}

/**
 * Combines the `rotate`, `scale` and `transform` properties into one matrix, relative to the
 * element's transform origin.
 */
export function cssTransformMatrix({ rotate, scale, transform }: CSSStyleDeclaration): DOMMatrix {
  const [x = 1, y = x] = scale === 'none' ? [] : scale.split(' ').map(Number);
  return new DOMMatrix().rotate(toPixels(rotate)).scale(x, y).multiply(new DOMMatrix(transform));
}

/**
 * Returns an SVG `transform` that applies the matrix around the element's `transform-origin`, which
 * is relative to `box`.
 */
export function transformAroundOrigin(
  { a, b, c, d, e, f }: DOMMatrix,
  style: CSSStyleDeclaration,
  box: Pick<DOMRect, 'x' | 'y'>,
): string {
  const [left = 0, top = 0] = style.transformOrigin.split(' ').map((part) => toPixels(part));
  const x = box.x + left;
  const y = box.y + top;
  return `translate(${x} ${y}) matrix(${[a, b, c, d, e, f].join(' ')}) translate(${-x} ${-y})`;
}
