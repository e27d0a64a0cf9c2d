import { list } from '../format.ts';
import { en as rows } from '../dashboard/en.ts';
import { valueNouns, money } from '../datatypes/en.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsEn } from '../datatypes/en.ts';

export interface ComparedDifferences {
  readonly systems: boolean;
  readonly interventions: boolean;
  readonly seeds: boolean;
}

function differOf({
  systems,
  interventions: interventionsDiffer,
  seeds,
}: ComparedDifferences): string {
  const what = [
    systems && 'the systems',
    interventionsDiffer && 'the interventions',
    seeds && 'the seeds',
  ];
  const those = what.filter((one) => one !== false);
  return those.length === 0 ? 'So far all are alike.' : `Only ${list(those, 'and')} differ.`;
}

const compareMessages = (nouns: ValueNounsEn) => ({
  title: 'Side by side',
  means: (p: ComparedDifferences) =>
    `Cut or ${nouns.promptVerb.toLowerCase()} once: it happens in each. ${differOf(p)}`,
  close: 'Back to one',
  add: 'One more system',
  system: (p: { systemNumber: number; systemCount: number }) =>
    `System ${p.systemNumber} of ${p.systemCount}`,
  mode: (p: { systemNumber: number }) => `Mode of system ${p.systemNumber}`,
  remove: (p: { systemNumber: number; mode: string; settingsSummary: string }) =>
    `Remove system ${p.systemNumber}: ${p.mode}, ${p.settingsSummary}`,
  /** Labels a side-by-side run that uses the default settings of real databases. */
  asShipped: 'as shipped',
  numbers: 'Settings',
  numbersOf: (p: { systemNumber: number; settingsSummary: string }) =>
    `Settings, system ${p.systemNumber}: ${p.settingsSummary}`,
  ownInterventions: 'as it went',
  otherInterventions: 'other interventions',
  /** Shown when a client cannot send because it is waiting for a reply. `systems` lists the runs affected. */
  busy: (p: { clientName: string; waitingSystems: readonly string[] }) =>
    `One ${nouns === money ? 'payment' : 'request'} at a time: ${p.clientName} still waits in system ${list(p.waitingSystems, 'and')}.`,
  /** Row labels, shared with the dashboard. */
  rows,
  /** Labels that mark which of the side-by-side runs did best. */
  headline: {
    available: (p: { sideCount: number }): string =>
      p.sideCount === 0 ? 'Available' : `Available on ${p.sideCount === 2 ? 'both' : 'all'} sides`,
    /** Replaces the `available` heading when none of the compared runs stayed available. */
    answered: (p: { sideCount: number }): string =>
      p.sideCount === 0 ? 'Answered' : 'Answered on the worst side',
    fastest: 'Fastest',
    none: 'none',
  },
  requestsOf: (p: { systemNumber: number }) => `The requests of system ${p.systemNumber}`,
  sharedControls: 'Each press acts on all',
  ends: 'Results',
  broke: 'This system broke the engine and cannot be shown. Choose another mode.',
});

export type CompareMessages = ReturnType<typeof compareMessages>;
export const forValueKind = (name: ValueKind): CompareMessages => compareMessages(valueNouns[name]);
export const en = forValueKind('rupees');
