import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { defineCommand } from './define-command.ts';
import type { CliCommand } from './define-command.ts';
import { EXPORT_DEFINITION } from './definitions/export.ts';
import { readSite } from './site.ts';
import { UsageError } from './usage.ts';

/**
 * Returns true if the site can safely be written to `folder`. That is the case if the folder does
 * not exist, if it holds an earlier export, or if no file in it would be overwritten.
 */
function isSafeToWrite(folder: string, names: readonly string[]): boolean {
  if (!existsSync(folder)) return true;
  const worker = join(folder, 'sw.js');
  if (existsSync(worker) && readFileSync(worker, 'utf8').includes('cap-local')) return true;
  return !names.some((name) => existsSync(join(folder, name)));
}

export const exportCommand = (pageFolder: string): CliCommand =>
  defineCommand(EXPORT_DEFINITION, ({ values, positionals: [folder], words }) => {
    if (!folder) throw new UsageError(words.site.noFolder);
    const { files, publicUrl } = readSite(pageFolder, values['public-url'], words);
    try {
      if (!isSafeToWrite(folder, [...files.keys()]))
        throw new UsageError(words.site.occupied({ folder }));
      for (const [name, body] of files) {
        mkdirSync(dirname(join(folder, name)), { recursive: true });
        writeFileSync(join(folder, name), body);
      }
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const { code: reason = words.unknownReason } = error as NodeJS.ErrnoException;
      throw new UsageError(words.usage.cannotWrite({ option: 'export', path: folder, reason }));
    }
    const links = publicUrl ? words.site.linksUse({ address: publicUrl }) : words.site.noUrl;
    return `${words.site.written({ folder })}\n${links}\n`;
  });
