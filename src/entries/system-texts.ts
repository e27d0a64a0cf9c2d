/**
 * Loads the texts of the built-in systems. They are downloaded one system and one language at a
 * time.
 */
import { loadSystemText } from '../course/content/systems/load-text.ts';
import type { Language, SystemText } from '../engine/internal.ts';

const LOADERS: readonly ((name: string, language: Language) => Promise<SystemText>)[] = [
  // The first loader that succeeds supplies the text. So each loader must reject if it does not
  // know the system's name.
  loadSystemText,
];

export const loadBuiltInText = (name: string, language: Language): Promise<SystemText> =>
  Promise.any(LOADERS.map((load) => load(name, language)));
