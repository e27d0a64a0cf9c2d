import type { DashboardMessages } from './dashboard/en.ts';
import type { Language } from './language.ts';

export type { DashboardMessages };

/** Lazy-loads the dashboard's messages, which the opening does not need. */
export async function loadDashboard(language: Language): Promise<DashboardMessages> {
  if (language === 'hi') return (await import('./dashboard/hi.ts')).hi;
  if (language === 'hi-Latn') return (await import('./dashboard/hi-latn.ts')).hiLatn;
  return (await import('./dashboard/en.ts')).en;
}
