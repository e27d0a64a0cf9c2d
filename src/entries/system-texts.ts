/**
 * Loads the texts of the built-in systems. They are downloaded one system and one language at a
 * time.
 */
import { loadSystemText } from '../course/content/systems/load-text.ts';
import type { Language, SystemText } from '../engine/internal.ts';

const LOADERS: readonly ((name: string, language: Language) => Promise<SystemText>)[] = [
  // Each loader must reject if it does not know the system's name, because the first loader to
  // succeed is used.
  loadSystemText,
];

export const loadBuiltInText = (name: string, language: Language): Promise<SystemText> =>
  Promise.any(LOADERS.map((load) => load(name, language)));
