import { list } from '../format.ts';
import { hi as rows } from '../dashboard/hi.ts';
import type { ComparedDifferences, CompareMessages } from './en.ts';
import { valueNouns } from '../datatypes/hi.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

function differOf({ systems, interventions, seeds }: ComparedDifferences): string {
  const what = [systems && 'सिस्टम', interventions && 'interventions', seeds && 'seed'];
  const those = what.filter((one) => one !== false);
  return those.length === 0 ? 'अभी सब एक जैसे हैं।' : `फ़र्क़ सिर्फ़ यह है: ${those.join(', ')}।`;
}

const compareMessages = (nouns: ValueNounsHi): CompareMessages => ({
  title: 'साथ-साथ',
  means: (p) => `एक बार केबल काटिए या ${nouns.actionNoun} कीजिए: सब में वही होता है। ${differOf(p)}`,
  close: 'एक ही दिखाइए',
  add: 'एक और सिस्टम',
  system: (p) => `सिस्टम ${p.systemNumber}, कुल ${p.systemCount}`,
  mode: (p) => `सिस्टम ${p.systemNumber} का mode`,
  remove: (p) => `सिस्टम ${p.systemNumber} हटाइए: ${p.mode}, ${p.settingsSummary}`,
  asShipped: 'असली नंबर',
  numbers: 'सेटिंग',
  numbersOf: (p) => `सेटिंग, सिस्टम ${p.systemNumber}: ${p.settingsSummary}`,
  ownInterventions: 'जैसा हुआ',
  otherInterventions: 'अलग interventions',
  busy: (p) =>
    `एक बार में एक ${nouns.changeSingular}: सिस्टम ${list(p.waitingSystems, 'और')} में ${p.clientName} को अभी जवाब नहीं मिला।`,
  rows,
  headline: {
    available: (p) =>
      p.sideCount === 0 ? 'Available रहा' : `${p.sideCount === 2 ? 'दोनों' : 'हर'} तरफ़ available`,
    answered: (p) => (p.sideCount === 0 ? 'जवाब मिले' : 'सबसे कमज़ोर तरफ़ जवाब मिले'),
    fastest: 'सबसे तेज़',
    none: 'कोई नहीं',
  },
  requestsOf: (p) => `सिस्टम ${p.systemNumber} की requests`,
  sharedControls: 'एक टैप, सब में',
  ends: 'नतीजा क्या रहा',
  broke: 'इस सिस्टम से इंजन रुक गया, इसे दिखाया नहीं जा सकता। दूसरा mode चुनिए।',
});

export const forValueKind = (name: ValueKind): CompareMessages => compareMessages(valueNouns[name]);
export const hi = forValueKind('rupees');
