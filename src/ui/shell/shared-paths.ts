/** Minimum length, in characters, of an SVG path to reuse with <use>. A shorter one is smaller than the reference. */

/** Minimum length, in characters, of an SVG path to reuse with <use>. A shorter one is smaller than the reference. */
const WORTH_SHARING = 60;
const MAP = /<svg class="map-layer"[^>]*>/;
const PATH = /<path([^>]*?) d="([^"]+)"([^>]*)><\/path>/g;

/** Moves repeated paths in `markup` into its map's <defs>. `part` keeps ids unique across calls. */
export function sharePaths(markup: string, part: number): string {
  // The shared path definitions are stored in the map's `<svg>`, so markup without a map is returned unchanged.
  if (!MAP.test(markup)) return markup;
  const times = new Map<string, number>();
  for (const [, , d = ''] of markup.matchAll(PATH)) times.set(d, (times.get(d) ?? 0) + 1);
  const ids = new Map<string, string>();
  for (const [d, n] of times) {
    if (n > 1 && d.length >= WORTH_SHARING) ids.set(d, `p${part}-${ids.size}`);
  }
  const used = markup.replaceAll(PATH, (path: string, before: string, d: string, after: string) => {
    const id = ids.get(d);
    return id === undefined ? path : `<use${before} href="#${id}"${after}></use>`;
  });
  const shared = [...ids].map(([d, id]) => `<path id="${id}" d="${d}"></path>`).join('');
  return used.replace(MAP, (svg) => `${svg}<defs>${shared}</defs>`);
}
