/** Embeds the page's fonts in an exported image. */
import { base64 } from '@scure/base';

/** Returns the page's @font-face rules. Throws if a stylesheet is cross-origin. */
function faces(): readonly CSSFontFaceRule[] {
  return Array.from(document.styleSheets, ({ cssRules }) => [...cssRules])
    .flat()
    .filter((rule) => rule instanceof CSSFontFaceRule);
}

/** Returns a `<style>` element that embeds the page's fonts named in `families`, or '' if there are none. */
export async function embeddedFontsStyle(families: string): Promise<string> {
  const embedded = faces().map(async ({ style, parentStyleSheet }) => {
    const family = style.getPropertyValue('font-family').replaceAll(/["']/g, '');
    const url = /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src'))?.[1];
    if (url === undefined || !families.includes(family)) return '';
    const response = await fetch(new URL(url, parentStyleSheet?.href ?? location.href));
    if (!response.ok) throw new Error(`no font at ${url}`);
    const data = base64.encode(new Uint8Array(await response.arrayBuffer()));
    const descriptors = ['font-weight', 'unicode-range'].map(
      (name) => `${name}:${style.getPropertyValue(name)};`,
    );
    return `@font-face{font-family:'${family}';${descriptors.join('')}src:url(data:font/woff2;base64,${data})}`;
  });
  const rules = (await Promise.all(embedded)).join('');
  return rules === '' ? '' : `<style>${rules}</style>`;
}
