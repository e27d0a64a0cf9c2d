import { BUILT_IN_SYSTEMS } from '../course/content/systems/index.ts';
import { loadSystemText } from '../course/content/systems/load-text.ts';
import { toJsonLine } from './chosen-run.ts';
import type { CommandInput } from './define-command.ts';
import type { SYSTEMS_DEFINITION } from './definitions/systems.ts';
import { UsageError, withPlainSpaces } from './usage.ts';

/** Returns the output of `systems --list`. */
export async function systemListText(
  input: CommandInput<typeof SYSTEMS_DEFINITION>,
): Promise<string> {
  const { values, positionals, language, words } = input;
  const [otherOption] = positionals;
  if (otherOption) throw new UsageError(words.usage.notBoth({ option: '--list', otherOption }));
  const rows = await Promise.all(
    BUILT_IN_SYSTEMS.map(async ({ scenario: { name, strategies = {} } }) => ({
      name,
      title: withPlainSpaces((await loadSystemText(name, language))['name'] ?? name),
      strategies: Object.keys(strategies),
    })),
  );
  if (values.json) return toJsonLine(rows);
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
