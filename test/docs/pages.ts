/** Finds the Markdown pages of the repository and takes them apart. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../cli/command.ts';

export interface Page {
  /** From the repository's root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

const below = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `${folder}/${file.replaceAll('\\', '/')}`);

export const PAGES: readonly Page[] = ['README.md', ...below('src'), ...below('test')].map(
  (path) => ({ path, text: readFileSync(join(root, path), 'utf8') }),
);

export const pageAt = (path: string): Page => PAGES.find((page) => page.path === path)!;

const FENCE = /^ *```(\w*)\n([^]*?)^ *```$/gm;

/** The contents of the fenced blocks in one of these languages; '' is a block without one. */
export const blocksOf = (text: string, ...languages: string[]): string[] =>
  [...text.matchAll(FENCE)].filter((block) => languages.includes(block[1]!)).map((b) => b[2]!);

export const proseOf = (text: string): string => text.replaceAll(FENCE, '');

export const codeSpansOf = (text: string): string[] =>
  Array.from(proseOf(text).matchAll(/`([^`]+)`/g), ([, code]) => code!.replaceAll(/\s+/g, ' '));
