import type { Language, SystemText } from '../../../engine/systems/text.ts';

/**
 * Loads the texts of the built-in system `name` in the given language. The promise rejects if there
 * is no such system.
 */
export async function loadSystemText(name: string, language: Language): Promise<SystemText> {
  const file = language.toLowerCase();
  const { text } = (await import(`./${name}/text/${file}.ts`)) as { text: SystemText };
  return text;
}
