import { BUILT_IN_SYSTEMS, loadText } from '../engine/internal.ts';
import type { Language } from '../engine/internal.ts';
import { json } from './chosen-run.ts';
import { forTerminal } from './usage.ts';

/** The output of `systems --list`. */
export async function systemList(language: Language, asJson: boolean): Promise<string> {
  const rows = await Promise.all(
    BUILT_IN_SYSTEMS.map(async ({ scenario: { name, strategies = {} } }) => ({
      name,
      title: forTerminal((await loadText(name, language))['name'] ?? name),
      strategies: Object.keys(strategies),
    })),
  );
  if (asJson) return json(rows);
  const width = Math.max(...rows.map(({ name }) => name.length));
  const line = (name: string, text: string): string => `${name.padEnd(width)}  ${text}\n`;
  return rows
    .map(
      ({ name, title, strategies }) =>
        line(name, title) +
        (strategies.length > 0 ? line('', `  --strategy ${strategies.join('|')}`) : ''),
    )
    .join('');
}
