import { list } from '../format.ts';
import { hiLatn as rows } from '../dashboard/hi-latn.ts';
import type { ComparedDifferences, CompareMessages } from './en.ts';
import { valueNouns } from '../datatypes/hi-latn.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

function differOf({ systems, interventions, seeds }: ComparedDifferences): string {
  const what = [systems && 'system', interventions && 'interventions', seeds && 'seed'];
  const those = what.filter((one) => one !== false);
  return those.length === 0 ? 'Abhi sab ek jaise hain.' : `Farq sirf yeh hai: ${those.join(', ')}.`;
}

const compareMessages = (nouns: ValueNounsHi): CompareMessages => ({
  title: 'Saath-saath',
  means: (p) =>
    `Ek baar cable kaatiye ya ${nouns.actionNoun} kijiye: sab mein wahi hota hai. ${differOf(p)}`,
  close: 'Ek hi dikhaiye',
  add: 'Ek aur system',
  system: (p) => `System ${p.systemNumber}, kul ${p.systemCount}`,
  mode: (p) => `System ${p.systemNumber} ka mode`,
  remove: (p) => `System ${p.systemNumber} hataiye: ${p.mode}, ${p.settingsSummary}`,
  asShipped: 'asli numbers',
  numbers: 'Settings',
  numbersOf: (p) => `Settings, system ${p.systemNumber}: ${p.settingsSummary}`,
  ownInterventions: 'jaisa hua',
  otherInterventions: 'alag interventions',
  busy: (p) =>
    `Ek baar mein ek ${nouns.changeSingular}: system ${list(p.waitingSystems, 'aur')} mein ${p.clientName} ko abhi jawab nahi mila.`,
  rows,
  headline: {
    available: (p) =>
      p.sideCount === 0 ? 'Available' : `${p.sideCount === 2 ? 'Dono' : 'Har'} taraf available`,
    answered: (p) => (p.sideCount === 0 ? 'Jawab mile' : 'Sabse kamzor taraf jawab mile'),
    fastest: 'Sabse tez',
    none: 'koi nahi',
  },
  requestsOf: (p) => `System ${p.systemNumber} ki requests`,
  sharedControls: 'Ek tap, sab mein',
  ends: 'Nateeja kya raha',
  broke: 'Is system se engine ruk gaya, isko dikhaya nahi ja sakta. Doosra mode chuniye.',
});

export const forValueKind = (name: ValueKind): CompareMessages => compareMessages(valueNouns[name]);
export const hiLatn = forValueKind('rupees');
