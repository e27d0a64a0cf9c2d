/** Reduces the size of the essay's HTML and CSS, so that the page loads quickly. */

type Point = readonly [x: number, y: number];

/** The maximum distance, in pixels, between a simplified line and the original. */
const TOLERANCE = 0.3;

/** Simplifies a polyline with the Douglas-Peucker algorithm. */
function simplified(points: readonly Point[]): readonly Point[] {
  if (points.length < 3) return points;
  const [x0, y0] = points[0]!;
  const [x1, y1] = points.at(-1)!;
  const length = Math.hypot(x1 - x0, y1 - y0);
  const offsets = points.map(([x, y]) =>
    length === 0
      ? Math.hypot(x - x0, y - y0)
      : Math.abs((x1 - x0) * (y0 - y) - (x0 - x) * (y1 - y0)) / length,
  );
  const most = Math.max(...offsets);
  if (most <= TOLERANCE) return [points[0]!, points.at(-1)!];
  const far = offsets.indexOf(most);
  return [...simplified(points.slice(0, far + 1)), ...simplified(points.slice(far)).slice(1)];
}

/**
 * Shortens the `d` attribute of an SVG polyline by dropping points and using relative coordinates.
 * Any other kind of path is returned unchanged.
 */
export function shortenSvgPath(d: string): string {
  const [, list, closing] = /^M((?:-?[\d.]+ -?[\d.]+L?)+)(Z?)$/.exec(d) ?? [];
  if (!list) return d;
  const points = simplified(
    list.split('L').map((pair) => pair.split(' ').map(Number) as [number, number]),
  );
  const steps = points.map(([x, y], index) => {
    const [fromX, fromY] = points[index - 1] ?? [0, 0];
    return [x - fromX, y - fromY].map((step) => Number(step.toFixed(1))).join(' ');
  });
  return `m${steps.join(' ').replaceAll(' -', '-')}${closing}`;
}

const LONG_PATH = /<path([^>]*?) d="([^"]{200,})"([^>]*)><\/path>/g;

/**
 * Shrinks the markup by defining each long SVG path only once and by rounding coordinates. Every
 * map in the essay repeats the same paths for the coastline and the network cables. Gzip cannot
 * remove these repetitions, because they are too far apart.
 */
export function shrinkMarkup(body: string): string {
  const paths: string[] = [];
  const used = body
    .replaceAll(LONG_PATH, (_, before: string, d: string, after: string) => {
      if (!paths.includes(d)) paths.push(d);
      return `<use${before} href="#path-${paths.indexOf(d)}"${after}></use>`;
    })
    .replaceAll(
      / (?:[xy][12]?|c[xy]|rx?|d|width|height|font-size|stroke-width|transform|style)="[^"]*"/g,
      (attribute) =>
        attribute.replaceAll(/\d+\.\d{3,}/g, (number) =>
          String(Number(Number(number).toPrecision(4))),
        ),
    );
  const shared = paths
    .map((d, index) => `<path id="path-${index}" d="${shortenSvgPath(d)}"/>`)
    .join('');
  return `${used}<svg class="essay-paths" aria-hidden="true"><defs>${shared}</defs></svg>`;
}

/**
 * Yields each top-level rule of a stylesheet as its `head` (the selector or at-rule) and its
 * `body`.
 */
function* rulesOf(css: string): Generator<readonly [head: string, body: string]> {
  let start = 0;
  let opened = 0;
  let depth = 0;
  for (const { 0: brace, index } of css.matchAll(/[{}]/g)) {
    if (brace === '{' && depth++ === 0) opened = index;
    else if (brace === '}' && --depth === 0) {
      yield [css.slice(start, opened), css.slice(opened + 1, index)];
      start = index + 1;
    }
  }
}

/**
 * Returns `css` without the rules that `markup` does not use. A rule is kept if its selector has no
 * class, or if any of its classes occurs in `markup`.
 */
export function removeUnusedStyles(markup: string, css: string): string {
  const present = new Set(
    [...markup.matchAll(/ class="([^"]*)"/g)].flatMap(([, names]) => names!.split(' ')),
  );
  const filter = (sheet: string): string =>
    Array.from(rulesOf(sheet), ([head, body]) => {
      if (/^@(media|container|supports)/.test(head)) {
        const inner = filter(body);
        return inner && `${head}{${inner}}`;
      }
      const classes = head.replaceAll(/:not\([^)]*\)/g, '').match(/(?<=\.)[a-z][\w-]*/gi);
      return (classes?.some((name) => present.has(name)) ?? true) ? `${head}{${body}}` : '';
    }).join('');
  return filter(css);
}
