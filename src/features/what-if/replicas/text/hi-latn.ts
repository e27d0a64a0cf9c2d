import type { ReplicasText } from './en.ts';

export const hiLatn: ReplicasText = {
  lead: 'Aapki hi requests aur faults, shuru se dobara chalakar.',
  noFault:
    'Fark dekhne ke liye cable kaatiye ya replica crash kijiye. Ginti even ho, toh even split bhi ho sakta hai.',
  replicas: 'Replicas',
  answered: { run: 'Jawab mila', cut: 'Cut ke dauran jawab', fault: 'Fault ke dauran jawab' },
  anomalies: 'Anomalies',
  nobody: 'kisi ko nahi',
  toDown: (p) => `${p.share} band replica par gayi`,
  fewRequests: 'Abhi requests kam hain: chhota fark sanyog ho sakta hai.',
  growth: (p) => `Har row mein ek jagah judti hai: ${p.places}.`,
  noRequests: 'Abhi koi request poori nahi hui',
  lacks: (p) => `Score nahi: fault ${p.host} par tha, jo ismein hai hi nahi`,
  adds: (p) => `Score nahi: aapka fault ${p.host} par nahi lagta`,
  unfit: 'Aapki baaki settings is layout mein nahi chalti',
  led: (p) => `Yahan leader ${p.host} tha`,
  evenSplit: (p) => `Even split, ${p.size} aur ${p.size}`,
  lowered: (p) => `${p.quorum} ghatakar ${p.size} kiya`,
  compare: (p) => `${p.layout} se compare kijiye`,
  byPlace: 'Har jagah kitne replicas',
  add: (p) => `${p.place} mein ek replica jodiye`,
  remove: (p) => `${p.place} se ek replica hataiye`,
  limits: (p) => `Ek jagah 0 se ${p.inPlace}, kul 1 se ${p.inAll}`,
  operate: 'Yeh kya jhel lega?',
  editor: 'Map badaliye',
};
