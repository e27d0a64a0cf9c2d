/** HTTP server for the built page, with the same content types, caching and CSP as `npm start`. */
import { createHash } from 'node:crypto';
import { createServer } from 'node:http';
import type { OutgoingHttpHeaders, Server } from 'node:http';
import { extname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ASSET_HEADERS } from '../build/content-policy.ts';
import { contentTypeOf } from '../build/content-types.ts';
import { LAN_URLS_PATH } from '../build/network-file.ts';
import { parseUrlParts } from '../formats/link/address.ts';
import type { UrlParts } from '../formats/link/address.ts';
import type { Site } from './site.ts';

const isShareLink = ({ page, fragment }: UrlParts): boolean => page === '/' && fragment !== null;

const COMPRESSED = new Set(['.png', '.webp', '.woff2']);

interface Representation {
  readonly body: Buffer;
  readonly headers: OutgoingHttpHeaders & { readonly ETag: string };
}

/**
 * A function that returns a file's body and headers, gzipped on request. Brotli is not offered,
 * because browsers do not accept it over plain HTTP.
 */
type ServedFile = (gzip: boolean) => Representation;

function createServedFile(path: string, body: Buffer): ServedFile {
  const hash = createHash('sha256').update(body).digest('base64url');
  const headers = {
    'Content-Type': contentTypeOf(path),
    'Cache-Control': 'no-cache',
    Vary: 'Accept-Encoding',
    ...(path.startsWith('/assets/') && ASSET_HEADERS),
  };
  let zipped: Buffer | undefined;
  return (gzip) =>
    gzip && !COMPRESSED.has(extname(path))
      ? {
          body: (zipped ??= gzipSync(body, { level: 9 })),
          headers: { ...headers, 'Content-Encoding': 'gzip', ETag: `"${hash}-gzip"` },
        }
      : { body, headers: { ...headers, ETag: `"${hash}"` } };
}

/** True if Accept-Encoding lists gzip or `*` without `q=0` (RFC 9110, 12.5.3). */
function acceptsGzip(header = ''): boolean {
  const codings = header.toLowerCase().replaceAll(/\s/g, '').split(',');
  const named = (name: string) => codings.find((coding) => coding.split(';')[0] === name);
  const coding = named('gzip') ?? named('*');
  return coding !== undefined && !/;q=0(\.0*)?$/.test(coding);
}

/**
 * Creates the server without starting it. The server keeps all files (a few MB) in memory and never
 * reads a requested path from disk, so path traversal is impossible. `network` returns the URLs at
 * which other devices can open the page.
 */
export function createPageServer(site: Site['files'], network: () => readonly string[]): Server {
  const files = new Map(
    [...site].map(([name, body]) => [encodeURI(`/${name}`), createServedFile(`/${name}`, body)]),
  );
  return createServer(({ method, url = '/', headers }, response) => {
    const [path = '/'] = url.split('?');
    const found =
      path === LAN_URLS_PATH
        ? createServedFile(path, Buffer.from(JSON.stringify(network())))
        : files.get(path.endsWith('/') ? `${path}index.html` : path);
    const file = found?.(acceptsGzip(headers['accept-encoding']));
    if (method !== 'GET' && method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
    } else if (files.has(`${path}/index.html`)) {
      response.writeHead(301, { Location: `${path}/` }).end();
    } else if (file === undefined && isShareLink(parseUrlParts(url))) {
      // Some mail filters escape the `#` in a share link, so the link's fragment arrives here as a
      // path. Redirect to the original link.
      response.writeHead(302, { Location: `/#${parseUrlParts(url).fragment}` }).end();
    } else if (file === undefined) {
      response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Not found\n');
    } else if (headers['if-none-match'] === file.headers.ETag) {
      response.writeHead(304, file.headers).end();
    } else {
      response
        .writeHead(200, { ...file.headers, 'Content-Length': file.body.length })
        .end(file.body);
    }
  });
}
