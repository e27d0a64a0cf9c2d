/**
 * Gives each built page its Content Security Policy: nothing runs or styles it but what the build made,
 * by its place beside the page or by its hash. Text never becomes a script, and the address of a worker
 * only by the one policy that `trusted.ts` in the worker's folder holds.
 */
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/**
 * A worker fetched by its address has no policy but what its own answer brings, whatever the page says
 * (HTML, "initialize worker global scope's policy container"). Opened by way of a `blob:` it would have
 * the page's, but Firefox then finds none of its further scripts without a network.
 */
export const WORKER_POLICY = "default-src 'none'; script-src 'self'";

const hashOf = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** Hashes of what stands between `<tag>` and `</tag>`; scripts with a `src` have nothing there. */
const inlineHashes = (html: string, tag: 'script' | 'style'): readonly string[] =>
  Array.from(html.matchAll(new RegExp(`<${tag}\\b[^>]*>([^]*?)</${tag}>`, 'g')))
    .map(([, text = '']) => text)
    .filter((text) => text !== '')
    .map(hashOf);

/** In a tag: styles and handlers that no hash of a block allows. */
const LOOSE = /<[a-z][^<>]*\s(style|on[a-z]+)=/;

/** `alone`: the page is one file, and what it brings along is in it. */
export function policyOf(html: string, alone: boolean): string {
  const beside = alone ? [] : ["'self'"];
  const directives: Readonly<Record<string, readonly string[]>> = {
    'default-src': alone ? ["'none'"] : beside,
    'script-src': [...beside, ...inlineHashes(html, 'script')],
    'style-src': [...beside, ...inlineHashes(html, 'style')],
    // A map is drawn to a picture by way of both.
    'img-src': [...beside, 'data:', 'blob:'],
    ...(alone ? { 'font-src': ['data:'], 'connect-src': ['data:'], 'worker-src': ['blob:'] } : {}),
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

/** The page with its policy before all that it is about; throws for a page that it would break. */
export function withPolicy(html: string, alone: boolean): string {
  const body = html.replaceAll(/<(script|style)\b[^>]*>[^]*?<\/\1>/g, '');
  const loose = LOOSE.exec(body);
  if (loose) throw new Error(`the page's policy would ignore this: ${loose[0].slice(0, 200)}`);
  const charset = /<meta charset="[^"]*" \/>/;
  if (!charset.test(html)) throw new Error('the page has no charset to put its policy behind');
  const policy = `<meta http-equiv="Content-Security-Policy" content="${policyOf(html, alone)}" />`;
  return html.replace(charset, (meta) => `${meta}\n    ${policy}`);
}

export function contentPolicy({ alone }: { readonly alone: boolean }): Plugin {
  return {
    name: 'content-policy',
    apply: 'build',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler: (_, bundle) => {
        for (const file of Object.values(bundle)) {
          if (file.type === 'asset' && file.fileName.endsWith('.html'))
            file.source = withPolicy(String(file.source), alone);
        }
      },
    },
  };
}

/** `vite preview` sends the header that README.md in this folder recommends to hosts. */
export function workerPolicy(): Plugin {
  return {
    name: 'worker-policy',
    configurePreviewServer: ({ middlewares }) => {
      middlewares.use((request, response, next) => {
        if (request.url?.includes('/assets/'))
          response.setHeader('Content-Security-Policy', WORKER_POLICY);
        next();
      });
    },
  };
}
