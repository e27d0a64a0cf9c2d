/** Shrinks markup by defining each repeated SVG path once and referring to it with <use>. */

/** Only SVG paths of at least this many characters are shared. For shorter ones, a <use> element would save nothing. */
const MIN_SHARED_LENGTH = 60;
const MAP = /<svg class="map-layer"[^>]*>/;
const PATH = /<path([^>]*?) d="([^"]+)"([^>]*)><\/path>/g;

/** Replaces repeated SVG paths with <use> references. `part` goes into their ids to keep them unique. */
export function deduplicateSvgPaths(markup: string, part: number): string {
  // The shared definitions go inside the map's `<svg>`, so nothing can be shared without a map.
  if (!MAP.test(markup)) return markup;
  const times = new Map<string, number>();
  for (const [, , d = ''] of markup.matchAll(PATH)) times.set(d, (times.get(d) ?? 0) + 1);
  const ids = new Map<string, string>();
  for (const [d, n] of times) {
    if (n > 1 && d.length >= MIN_SHARED_LENGTH) ids.set(d, `p${part}-${ids.size}`);
  }
  const used = markup.replaceAll(PATH, (path: string, before: string, d: string, after: string) => {
    const id = ids.get(d);
    return id === undefined ? path : `<use${before} href="#${id}"${after}></use>`;
  });
  const shared = [...ids].map(([d, id]) => `<path id="${id}" d="${d}"></path>`).join('');
  return used.replace(MAP, (svg) => `${svg}<defs>${shared}</defs>`);
}
