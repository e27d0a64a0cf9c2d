/** Finds the system that a scenario belongs to. Loaded on demand, because it holds every built-in record. */
import type { Run } from '../../engine/index.ts';
import { BUILT_IN_SYSTEMS, loadText, systemOf, textIn } from '../../engine/internal.ts';
import type { SystemText } from '../../engine/internal.ts';
import { loadGallery } from '../../i18n/catalogues.ts';
import type { ShellContext } from './context.ts';

export async function loadSystem(
  scenario: Run['scenario'],
  language: ShellContext['language'],
): Promise<ShellContext['system']> {
  const found = systemOf(scenario);
  if (!found) return undefined;
  const { record, builtIn } = found;
  const text = builtIn ? await loadText(builtIn, language) : textIn(record.text, language);
  return { record, text };
}

export type Texts = Readonly<Record<string, SystemText>>;

/** The text of every built-in scenario and system, by its name. */
export async function loadTexts(language: ShellContext['language']): Promise<Texts> {
  const texts = BUILT_IN_SYSTEMS.map(
    async ({ scenario: { name } }) => [name, await loadText(name, language)] as const,
  );
  const [{ scenarios }, ...systems] = await Promise.all([loadGallery(language), ...texts]);
  return { ...scenarios, ...Object.fromEntries(systems) };
}
