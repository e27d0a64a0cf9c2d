/** Finds the system that a scenario belongs to. Loaded on demand, because it holds every built-in record. */
import { ALL_SYSTEMS, loadText } from '../../engine/internal.ts';
import type { ShellContext } from './context.ts';

export async function loadSystem(
  name: string,
  language: ShellContext['language'],
): Promise<ShellContext['system']> {
  const record = ALL_SYSTEMS.find(({ scenario }) => scenario.name === name);
  return record && { record, text: await loadText(name, language) };
}
