import type { LaboratoryMessages } from './laboratory/en.ts';
import type { Language } from './load.ts';

export type { LaboratoryMessages };

export async function loadLaboratory(language: Language): Promise<LaboratoryMessages> {
  if (language === 'hi-Latn') return (await import('./laboratory/hi-latn.ts')).hiLatn;
  if (language === 'hi') return (await import('./laboratory/hi.ts')).hi;
  return (await import('./laboratory/en.ts')).en;
}
