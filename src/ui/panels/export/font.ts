/** Embeds the Devanagari web font in an exported image, if the page has loaded that font. */

const DEVANAGARI = /U\+0?900/i;
export const EMBEDDED_FONT_FAMILY = 'Carried';

const inBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));

/** The page's @font-face rules. Throws if a stylesheet is cross-origin. */
function faces(): readonly CSSFontFaceRule[] {
  return Array.from(document.styleSheets, ({ cssRules }) => [...cssRules])
    .flat()
    .filter((rule) => rule instanceof CSSFontFaceRule);
}

/** Returns a `<style>` element that embeds the page's Devanagari fonts named in `families`, or '' if there are none. */
export async function embeddedFontsStyle(families: string): Promise<string> {
  const embedded = faces().map(async ({ style, parentStyleSheet }) => {
    const family = style.getPropertyValue('font-family').replaceAll(/["']/g, '');
    const url = /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src'))?.[1];
    const needed =
      families.includes(family) && DEVANAGARI.test(style.getPropertyValue('unicode-range'));
    if (url === undefined || !needed) return '';
    const response = await fetch(new URL(url, parentStyleSheet?.href ?? location.href));
    const data = inBase64(new Uint8Array(await response.arrayBuffer()));
    return `@font-face{font-family:${EMBEDDED_FONT_FAMILY};font-weight:100 900;src:url(data:font/woff2;base64,${data})}`;
  });
  const rules = (await Promise.all(embedded)).join('');
  return rules === '' ? '' : `<style>${rules}</style>`;
}
