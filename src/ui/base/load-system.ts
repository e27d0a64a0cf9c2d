/** Finds the case study that a scenario belongs to. Loaded on demand, because it imports every built-in case study. */
import type { Run } from '../../engine/index.ts';
import {
  BUILT_IN_SYSTEMS,
  borrowedSystem,
  builtInSystem,
  loadText,
  systemOf,
  textIn,
  withoutVariant,
} from '../../engine/internal.ts';
import type { SystemText } from '../../engine/internal.ts';
import { loadGallery } from '../../i18n/catalogues.ts';
import type { ShellContext } from './context.ts';

export async function loadSystem(
  scenario: Run['scenario'],
  language: ShellContext['language'],
): Promise<ShellContext['system']> {
  const isPlain = typeof scenario !== 'string' && scenario.system === undefined;
  const borrowed = isPlain ? borrowedSystem(scenario) : undefined;
  const found = borrowed ?? systemOf(scenario);
  if (!found) return undefined;
  const { record, builtIn } = found;
  const baseScenario = withoutVariant(scenario);
  const base = (baseScenario !== scenario && systemOf(baseScenario)?.record) || record;
  return {
    record: { ...record, original: builtInSystem(builtIn ?? '')?.scenario },
    text: builtIn ? await loadText(builtIn, language) : textIn(base.text, language),
    base: { record: base, scenario: baseScenario },
    hasStory: borrowed?.hasStory ?? true,
  };
}

export type Texts = Readonly<Record<string, SystemText>>;

export async function loadTexts(language: ShellContext['language']): Promise<Texts> {
  const texts = BUILT_IN_SYSTEMS.map(
    async ({ scenario: { name } }) => [name, await loadText(name, language)] as const,
  );
  const [{ scenarios }, ...systems] = await Promise.all([loadGallery(language), ...texts]);
  return { ...scenarios, ...Object.fromEntries(systems) };
}
