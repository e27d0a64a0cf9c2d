import { cssFunctionArguments, parsePaint, toPixels, splitCssValue } from './css-values.ts';
import { svgTag } from './markup.ts';
import type { SvgDefinitions } from './markup.ts';

const DEGREES: Readonly<Record<string, number>> = {
  'to top': 0,
  'to right': 90,
  'to bottom': 180,
  'to left': 270,
};

/**
 * Converts a CSS linear gradient over `box` to an SVG definition, and returns the `url(#id)` that
 * refers to it.
 */
export function defineLinearGradient(
  value: string,
  box: DOMRect,
  definitions: SvgDefinitions,
): string {
  const parts = cssFunctionArguments(value);
  const direction = /^to |deg$/.test(parts[0]!) ? parts.shift()! : 'to bottom';
  const angle = ((DEGREES[direction] ?? toPixels(direction)) * Math.PI) / 180;
  const dx = Math.sin(angle);
  const dy = -Math.cos(angle);
  const length = Math.abs(box.width * dx) + Math.abs(box.height * dy);
  let reached = 0;
  const stops = parts.flatMap((part, index) => {
    const [colour, ...places] = splitCssValue(part, ' ');
    if (places.length === 0) places.push(`${(100 * index) / (parts.length - 1 || 1)}%`);
    return places.map((place) => {
      reached = Math.max(reached, toPixels(place, length));
      return { ...parsePaint(colour!), at: reached };
    });
  });
  const repeats = value.startsWith('repeating');
  const period = repeats ? reached : length;
  const x1 = box.x + (box.width - dx * length) / 2;
  const y1 = box.y + (box.height - dy * length) / 2;
  const line = { x1, y1, x2: x1 + dx * period, y2: y1 + dy * period };
  const markup = stops.map(({ colour, opacity, at }) =>
    svgTag('stop', {
      offset: (at / period).toFixed(4),
      'stop-color': opacity > 0 && colour,
      'stop-opacity': opacity,
    }),
  );
  return definitions.add(
    'linearGradient',
    { ...line, gradientUnits: 'userSpaceOnUse', spreadMethod: repeats && 'repeat' },
    markup.join(''),
  );
}
