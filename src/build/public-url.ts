/** Writes the site's public address into the built page, for shared links, QR codes, embeds and the preview image. */
import type { Plugin } from 'vite';

/** The environment variable that holds the URL at which the site is published. */
export const PUBLIC_URL_VARIABLE = 'CAP_LOCAL_URL';

/**
 * Matches the meta tag that holds the public URL. We avoid the standard `og:url` tag, because some
 * apps open its URL instead of the link that the user shared. The recipient would then lose the
 * simulation run that is encoded in the link.
 */
const ADDRESS_TAG = /(<meta name="public-url" content=")[^"]*/;
const IMAGE_TAG = /(<meta property="og:image" content=")[^"]*/;
const WORKER_COMMENT = /\n\/\/ Published at .*\n$/;

/**
 * Normalizes `text` to the URL of a folder or an HTML file. Returns null unless `text` is an
 * HTTP(S) URL without a query, a fragment or credentials.
 */
export function parsePublicUrl(text: string): string | null {
  if (!/^https?:\/\/[^?#]+$/i.test(text.trim()) || !URL.canParse(text.trim())) return null;
  const { href, username, password } = new URL(text.trim());
  if (username || password) return null;
  return /(\/|\.html?)$/i.test(href) ? href : `${href}/`;
}

const attribute = (url: string): string => url.replaceAll('&', '&amp;').replaceAll('"', '&quot;');

const pageAt = (html: string, url: string, folder = ''): string =>
  html
    .replace(ADDRESS_TAG, (_, tag: string) => tag + attribute(url))
    // Give the preview image an absolute URL, as the Open Graph protocol requires.
    .replace(
      IMAGE_TAG,
      (_, tag: string) => tag + attribute(new URL(`${folder}preview.png`, url).href),
    );

/** Returns the content of the built file `name`, adjusted for a site that is published at `url`. */
export function withPublicUrl(name: string, body: Buffer, url: string): Buffer {
  if (name === 'index.html') return Buffer.from(pageAt(String(body), url));
  if (/^cap\/[^/]+\.html$/.test(name)) return Buffer.from(pageAt(String(body), url, 'cap/'));
  // Append the URL to the service worker as a comment, so that a new URL changes the worker's
  // bytes. A browser refreshes its cached copy of the page only when those bytes change.
  if (name === 'sw.js')
    return Buffer.from(`${String(body).replace(WORKER_COMMENT, '')}\n// Published at ${url}\n`);
  return body;
}

export function publicUrlPlugin(setting = process.env[PUBLIC_URL_VARIABLE]): Plugin | null {
  if (!setting) return null;
  const url = parsePublicUrl(setting);
  if (url === null)
    throw new Error(
      `${PUBLIC_URL_VARIABLE} must be an address such as https://example.org/cap/, without ?, # or a password.`,
    );
  return {
    name: 'public-url',
    transformIndexHtml: { order: 'post', handler: (html) => pageAt(html, url) },
  };
}
