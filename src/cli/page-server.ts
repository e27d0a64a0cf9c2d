/** An HTTP server for the built page, with the content types, caching and policy of `npm start`. */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import type { OutgoingHttpHeaders, Server } from 'node:http';
import { extname, join, relative } from 'node:path';
import { WORKER_POLICY } from '../build/content-policy.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html;charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.map': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

interface Served {
  readonly body: Buffer;
  readonly headers: OutgoingHttpHeaders & { readonly ETag: string };
}

function served(path: string, body: Buffer): Served {
  const headers = {
    'Content-Type': TYPES[extname(path)] ?? 'application/octet-stream',
    'Cache-Control': 'no-cache',
    ETag: `"${createHash('sha256').update(body).digest('base64url')}"`,
    ...(path.startsWith('/assets/') && { 'Content-Security-Policy': WORKER_POLICY }),
  };
  return { body, headers };
}

/** The regular files below a folder, by the path of their URL. */
function filesOf(folder: string): Map<string, Served> {
  const files = new Map<string, Served>();
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    const path = encodeURI(`/${relative(folder, file).replaceAll('\\', '/')}`);
    files.set(path, served(path, readFileSync(file)));
  }
  return files;
}

/**
 * Reads the whole folder (a few MB) at once and answers from memory. No request reaches the file system, so
 * none can name a file outside the folder. The server is not listening yet.
 */
export function pageServer(folder: string): Server {
  const files = filesOf(folder);
  return createServer(({ method, url = '/', headers }, response) => {
    const [path = '/'] = url.split('?');
    const file = files.get(path === '/' ? '/index.html' : path);
    if (method !== 'GET' && method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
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
