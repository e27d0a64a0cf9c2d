import type { GridMessages } from './en.ts';

export const hiLatn: GridMessages = {
  title: 'Sabki tulna',
  lead: ({ seed, at }) =>
    `Har cell ek alag run hai (seed ${seed}), jo ${at} par naapa gaya hai. Aapke ya “Dikhaiye” ke interventions ismein nahi hain. Koi cell dabaiye, woh map par khulega.`,
  legend: 'Har cell mein, upar se:',
  none: 'Is system mein tulna ke liye kuch nahi hai.',
  failed: 'target poora nahi hua',
  waiting: 'Abhi naapa nahi gaya',
  noRun: 'Yeh settings ek saath nahi chal sakti',
  stop: 'Rokiye',
  resume: 'Jaari rakhiye',
  done: 'Ho gaya',
  runs: ({ n, total }) => `${total} mein se ${n} run`,
  broke: 'Naapna beech mein ruk gaya. Phir koshish ke liye “Jaari rakhiye” dabaiye.',
};
