/** Reads the built site, for `serve` and `export`. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { PUBLIC_URL_VARIABLE, parsePublicUrl, withPublicUrl } from '../build/public-url.ts';
import type { CliWords } from './text/index.ts';
import { UsageError } from './usage.ts';

export interface Site {
  /** Contents by relative path, with forward slashes. */
  readonly files: ReadonlyMap<string, Buffer>;
  readonly publicUrl: string | null;
}

/**
 * Returns the site's public URL from the environment variable, or null if the variable is unset or
 * not a valid URL.
 */
export const publishedUrl = (): string | null =>
  parsePublicUrl(process.env[PUBLIC_URL_VARIABLE] ?? '');

function chosenPublicUrl(option: string | undefined, words: CliWords): string | null {
  const text = option ?? process.env[PUBLIC_URL_VARIABLE];
  if (!text) return null;
  const url = parsePublicUrl(text);
  if (url !== null) return url;
  const setting = option === undefined ? PUBLIC_URL_VARIABLE : '--public-url';
  throw new UsageError(words.site.badUrl({ option: setting, example: 'https://example.org/cap/' }));
}

export function readSite(folder: string, urlOption: string | undefined, words: CliWords): Site {
  const publicUrl = chosenPublicUrl(urlOption, words);
  if (!existsSync(join(folder, 'index.html'))) throw new UsageError(words.serve.noPage({ folder }));
  const files = new Map<string, Buffer>();
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    const name = relative(folder, file).replaceAll('\\', '/');
    const body = readFileSync(file);
    files.set(name, publicUrl === null ? body : withPublicUrl(name, body, publicUrl));
  }
  return { files, publicUrl };
}
