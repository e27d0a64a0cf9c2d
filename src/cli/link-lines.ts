import { decodeLink } from '../formats/link/link.ts';
import type { CliWords } from './text/index.ts';
import { SERVE_DEFINITION } from './definitions/serve.ts';
import { publishedUrl } from './site.ts';

/**
 * Returns the lines to print for a share link with the given URL fragment. The link points to the
 * published site if one is configured, and otherwise to the local address of `serve`.
 */
export function shareLinkLines(fragment: string | null, words: CliWords): string[] {
  if (fragment === null || !decodeLink(fragment).ok) return [words.swarm.noLink];
  const site = publishedUrl();
  return site
    ? [`${site}#${fragment}`]
    : [
        words.swarm.serveFirst,
        `http://127.0.0.1:${SERVE_DEFINITION.options.port.default}/#${fragment}`,
      ];
}
