/**
 * Adds a Content Security Policy to each built page. Only the build's own scripts and styles are allowed, by
 * origin or by hash. Strings cannot be run as scripts, and worker URLs must pass the Trusted Types policy in
 * `worker/base/trusted.ts`.
 */
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/**
 * The Content Security Policy for workers. A worker does not inherit the page's policy, so this one
 * is sent as an HTTP header with the worker's script. (A worker created from a `blob:` URL would
 * inherit the page's policy, but Firefox cannot load such a worker's imports offline.)
 *
 * WebAssembly is allowed, because the sandbox that runs users' protocols needs it. `eval` is
 * forbidden.
 */
export const WORKER_POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";

/**
 * Returns the CSP hash source for an inline script or style. Line endings are normalized first,
 * because browsers hash the parsed text and the HTML parser turns every line ending into a line
 * feed.
 */
const hashOf = (text: string): string =>
  `'sha256-${createHash('sha256').update(text.replaceAll(/\r\n?/g, '\n')).digest('base64')}'`;

const inlineHashes = (html: string, tag: 'script' | 'style'): readonly string[] =>
  Array.from(html.matchAll(new RegExp(`<${tag}\\b[^>]*>([^]*?)</${tag}>`, 'g')))
    .map(([, text = '']) => text)
    .filter((text) => text !== '')
    .map(hashOf);

/** Matches inline `style` and event handler attributes, which the Content Security Policy would block. */
const INLINE_ATTRIBUTE = /<[a-z][^<>]*\s(style|on[a-z]+)=/;

/**
 * Returns the Content Security Policy for a page, including the hashes of its inline scripts and
 * styles.
 */
export function buildContentPolicy(html: string, isSingleFile: boolean): string {
  const sameOrigin = isSingleFile ? [] : ["'self'"];
  const directives: Readonly<Record<string, readonly string[]>> = {
    'default-src': isSingleFile ? ["'none'"] : sameOrigin,
    // The single-file build must allow WebAssembly here for the sake of its workers. They are
    // loaded from `blob:` URLs, and such workers inherit the page's policy.
    'script-src': [isSingleFile ? "'wasm-unsafe-eval'" : "'self'", ...inlineHashes(html, 'script')],
    'style-src': [...sameOrigin, ...inlineHashes(html, 'style')],
    // Rendering a map to an image needs both `data:` and `blob:`.
    'img-src': [...sameOrigin, 'data:', 'blob:'],
    ...(isSingleFile
      ? { 'font-src': ['data:'], 'connect-src': ['data:'], 'worker-src': ['blob:'] }
      : {}),
    'object-src': ["'none'"],
    'base-uri': ["'none'"],
    'form-action': ["'none'"],
    'require-trusted-types-for': ["'script'"],
    'trusted-types': ['cap-local'],
  };
  return Object.entries(directives)
    .map(([name, sources]) => `${name} ${sources.join(' ')}`)
    .join('; ');
}

/** Inserts the Content Security Policy ahead of all scripts and styles. Throws if the policy would break the page. */
export function insertContentPolicy(html: string, isSingleFile: boolean): string {
  const body = html.replaceAll(/<(script|style)\b[^>]*>[^]*?<\/\1>/g, '');
  const loose = INLINE_ATTRIBUTE.exec(body);
  if (loose) throw new Error(`the page's policy would ignore this: ${loose[0].slice(0, 200)}`);
  const charset = /<meta charset="[^"]*" \/>/;
  if (!charset.test(html)) throw new Error('the page has no charset to put its policy behind');
  const policy = `<meta http-equiv="Content-Security-Policy" content="${buildContentPolicy(html, isSingleFile)}" />`;
  return html.replace(charset, (meta) => `${meta}\n    ${policy}`);
}

export function contentPolicyPlugin({ isSingleFile }: { readonly isSingleFile: boolean }): Plugin {
  return {
    name: 'content-policy',
    apply: 'build',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler: (_, bundle) => {
        for (const file of Object.values(bundle)) {
          if (file.type === 'asset' && file.fileName.endsWith('.html'))
            file.source = insertContentPolicy(String(file.source), isSingleFile);
        }
      },
    },
  };
}

/**
 * The HTTP headers for the files in assets/.
 * - Any of these files may be a worker's script, so each gets the worker policy.
 * - A file's name contains a content hash, so the browser may cache the file forever. A worker then
 *   need not download a chunk that the page or another worker has already loaded.
 */
export const ASSET_HEADERS = {
  'Content-Security-Policy': WORKER_POLICY,
  'Cache-Control': 'max-age=31536000, immutable',
} as const;

/** Returns a plugin that makes Vite's preview server send `ASSET_HEADERS`. */
export function assetHeadersPlugin(): Plugin {
  return {
    name: 'asset-headers',
    configurePreviewServer: ({ middlewares }) => {
      middlewares.use((request, response, next) => {
        if (request.url?.includes('/assets/'))
          response.setHeaders(new Map(Object.entries(ASSET_HEADERS)));
        next();
      });
    },
  };
}
