import { count, list, plural } from '../format.ts';
import type { CapMessages } from './en.ts';

export const hiLatn: CapMessages = {
  title: 'C, A aur P ka matlab',
  consistency: {
    term: 'Consistency',
    says: 'Linearizability, yaani jaise ek hi copy ho: har read ya write apni request aur jawab ke beech kisi ek pal mein laagu hota hai.',
    also: 'Agar kisi ko nayi value mil gayi, toh uske baad kisi ko purani value nahi milti.',
  },
  availability: {
    term: 'Availability',
    says: 'Har chalu replica har request ka jawab deta hai. Error ko jawab nahi maana jaata.',
    also: (p) => `“${p.declined}” bhi jawab hai. “${p.failed}” jawab nahi.`,
  },
  partition: {
    term: 'Partition tolerance',
    says: 'Replicas ke beech kitne bhi messages kho jayein, database apni guarantee nibhata hai.',
    also: 'Network partition koi chunta nahi. Woh apne aap ho jaata hai.',
  },
  run: 'Is run mein:',
  noAnswers: 'abhi koi jawab nahi.',
  notKnown: 'abhi pata nahi.',
  fits: (p) => `haan, sabke jawab mel khaate hain (${count(p.of)}).`,
  contradict: (p) => `nahi, ${count(p.of)} jawabon mein ${plural(p.bad, 'anomaly', 'anomalies')}.`,
  notAsked: 'abhi koi request nahi aayi.',
  answered: (p) => `haan, har request ka jawab mila (${count(p.of)}).`,
  unanswered: (p) => `nahi, ${count(p.of)} mein se ${count(p.n)} request ka jawab nahi mila.`,
  parts: (p) => `abhi partition hai: ${list(p.sides, 'aur')} alag ho gaye hain.`,
  whole: 'abhi koi partition nahi hai.',
  choice:
    '“Teen mein se do chuniye” sahi nahi hai. Agar sab theek chal raha ho, toh C aur A dono milte hain. Partition mein ek chunna padta hai:',
  gives: {
    cp: 'linearizable rehta hai; jis side majority nahi, wahan mana karta hai.',
    ap: 'har jagah jawab deta hai; stale reads aur lost writes ka khatra rehta hai.',
  },
};
