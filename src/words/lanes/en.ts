/** English: several systems side by side. The shape of the other languages' files. */
import { list } from '../format.ts';
import { en as rows } from '../dashboard/en.ts';
import { kept, money } from '../kept/en.ts';
import type { KeptName } from '../kept/record.ts';
import type { KeptEn } from '../kept/en.ts';

/** In what the runs beside each other are not alike. */
export interface Differing {
  readonly systems: boolean;
  readonly hands: boolean;
  readonly seeds: boolean;
}

function differOf({ systems, hands, seeds }: Differing): string {
  const what = [systems && 'the systems', hands && 'the interventions', seeds && 'the seeds'];
  const those = what.filter((one) => one !== false);
  return those.length === 0 ? 'So far all are alike.' : `Only ${list(those, 'and')} differ.`;
}

const written = (it: KeptEn) => ({
  title: 'Side by side',
  means: (p: Differing) =>
    `Cut or ${it.tryIt.toLowerCase()} once: it happens in each. ${differOf(p)}`,
  close: 'Back to one',
  add: 'One more system',
  system: (p: { n: number; of: number }) => `System ${p.n} of ${p.of}`,
  rule: (p: { n: number }) => `Mode of system ${p.n}`,
  remove: (p: { n: number; rule: string; numbers: string }) =>
    `Remove system ${p.n}: ${p.rule}, ${p.numbers}`,
  /** Beside the rule of a system that has the originals' defaults. */
  asShipped: 'as shipped',
  numbers: 'Settings',
  numbersOf: (p: { n: number; numbers: string }) => `Settings, system ${p.n}: ${p.numbers}`,
  ownHands: 'as it went',
  otherHands: 'other interventions',
  /** `systems`: their numbers. */
  busy: (p: { who: string; systems: readonly string[] }) =>
    `One ${it === money ? 'payment' : 'request'} at a time: ${p.who} still waits in system ${list(p.systems, 'and')}.`,
  /** The rows say what the dashboard says. */
  rows,
  /** Labels of the systems that come out best. */
  headline: {
    available: (p: { sides: number }): string =>
      p.sides === 0 ? 'Available' : `Available on ${p.sides === 2 ? 'both' : 'all'} sides`,
    fastest: 'Fastest',
    none: 'none',
  },
  /** All clients, since a partition ended. */
  afterwards: 'Afterwards',
  hands: 'Each press acts on all',
  ends: 'Results',
  broke: 'This system broke the engine and cannot be shown. Choose another mode.',
});

/** Every catalogue has these. */
export type LaneMessages = ReturnType<typeof written>;
export const about = (name: KeptName): LaneMessages => written(kept[name]);
export const en = about('rupees');
