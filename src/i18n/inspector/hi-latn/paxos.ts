import type { PaxosWords } from '../en/paxos.ts';

export const paxos: PaxosWords = {
  log: {
    prepared: (p) =>
      `Prepare: ${p.place} Paxos shuru karta hai, aur replicas se ballot ${p.ballot} ka promise maangta hai: ${p.what}.`,
    preparedAgain: (p) =>
      `Prepare: ${p.place} bade ballot ${p.ballot} ke saath phir koshish karta hai: ${p.what}.`,
    promised: (p) =>
      `Promise: majority (${p.majority}) ${p.place} se vaada karti hai ki ${p.ballot} se chhota ballot accept nahi karegi.`,
    finishing: (p) =>
      `${p.place} ko ek proposal milta hai jo accept hua hai, par commit nahi: ${p.version}. Ho sakta hai woh chuna ja chuka ho, isliye ${p.place} pehle usko poora karta hai.`,
    recognised: (p) =>
      `${p.place} dekhta hai ki is request ka faisla ho chuka hai, isliye isko dobara apply nahi karta: ${p.what}.`,
    proposed: (p) =>
      `Read: sabse naya version hai ${p.read}. Propose: ${p.place} usi ke aadhar par ballot ${p.ballot} ka proposal bhejta hai: ${p.what}.`,
    proposedEmpty: (p) =>
      `Read: sabse naya version hai ${p.read}. Propose: ${p.place} ko kuch likhna nahi hai (${p.what}), kyunki yeh sirf read hai ya decline hoga. Uska khaali proposal chhote ballot waale adhoore proposals ko rok deta hai.`,
    chosen: (p) =>
      `Accepted: majority (${p.majority}) ne accept kiya, isliye yeh proposal chuna gaya: ${p.version}. ${p.place} Commit bhejta hai.`,
    partlyAccepted: (p) =>
      `Reject: ${p.place} ka ballot ${p.ballot} sirf minority ne accept kiya; baaki ${p.higher} ko promise de chuke hain. Koi doosra proposer isko ab bhi poora kar sakta hai, isliye nateeja pata nahi: ${p.what}.`,
    lost: (p) =>
      `Reject: ${p.place} ka ballot ${p.ballot} haar gaya, kyunki bade ballot ${p.higher} ko promise mil chuka hai. Jeetne wala value badal sakta hai, isliye ${p.place} random der rukkar shuru se koshish karega: ${p.what}.`,
  },
  messages: {
    'paxos-prepare': (p) =>
      `Prepare: ${p.from} ${p.to} se ballot ${p.ballot} ka promise maangta hai: ${p.what}.`,
    'paxos-promise': (p) =>
      `Promise: ${p.from} ${p.to} se vaada karta hai ki ${p.ballot} se chhota ballot accept nahi karega, aur batata hai ki pichhli baar kya accept kiya tha.`,
    'paxos-reject': (p) =>
      `Reject: ${p.from} ${p.to} ka ballot ${p.ballot} nahi maanta, kyunki woh bade ballot ${p.higher} ko promise de chuka hai.`,
    'paxos-read': (p) => `Read: ${p.from} ${p.to} se uska version maangta hai: ${p.what}.`,
    'paxos-read-reply': (p) => `${p.from} ${p.to} ko apna version batata hai: ${p.version}.`,
    'paxos-propose': (p) =>
      `Propose: ${p.from} ${p.to} se ballot ${p.ballot} ka proposal accept karne ko kehta hai: ${p.version}.`,
    'paxos-accepted': (p) =>
      `Accepted: ${p.from} ${p.to} ko batata hai ki ballot ${p.ballot} ka proposal uski disk par hai.`,
    'paxos-commit': (p) =>
      `Commit: ${p.from} ${p.to} se chuna hua version rakhne ko kehta hai: ${p.version}.`,
    'paxos-commit-ack': (p) => `${p.from} ${p.to} ko Commit ka ack bhejta hai.`,
  },
  emptyProposal: 'khaali proposal',
  inspector: {
    acceptor: 'Paxos: promise aur accept kiye hue ballots',
    acceptorMeans:
      'Ballot ek koshish ka number hai: proposer ki ghadi (ms mein), phir dot, phir proposer ka number. Bada ballot jeetta hai. Yeh replica jis ballot ko promise de chuka hai, usse chhota har ballot reject karta hai, aur us proposer ko phir se shuru karna padta hai.',
    promised: 'Promise diya',
    accepted: 'Accept kiya',
    proposal: 'Proposal',
    none: 'koi nahi',
    empty: 'khaali',
    proposer: 'Paxos: jin requests ka yeh proposer hai',
    request: 'Request',
    ballot: 'Ballot',
    round: 'Round',
    waiting: (p) => `${p.round}: ${p.need} mein se ${p.have} jawab`,
    backOff: 'Bade ballot se haara; random der rukkar phir koshish karega',
  },
  modelCard: {
    rounds:
      'Har key ka apna Paxos (Lamport, “Paxos Made Simple”), Cassandra ke lightweight transactions ke chaar rounds mein: Prepare, Read, Propose, Commit. Har round majority ka intezaar karta hai',
    local:
      'LOCAL_SERIAL: har region apna alag Paxos chalata hai; regions ke beech last write wins chalta hai',
    empty:
      'SERIAL read ya decline hua payment pehle accept ho chuka proposal poora karta hai, phir khaali proposal bhejta hai (CASSANDRA-12126)',
    durable:
      'Ballots, promises aur accept kiye hue proposals bhejne se pehle disk par sync hote hain',
    backOff: 'Haarne wala proposer random der rukta hai, aur timeout tak koshish karta rehta hai',
    partialAccept:
      'Agar proposal ko sirf minority accept kare, toh coordinator koshish chhod deta hai, aur nateeja pata nahi chalta',
    retries:
      'Proposal mein har client ka aakhri nateeja hota hai, taaki retry idempotent rahe; Cassandra mein aisa nahi hota',
    leftOut:
      'Cassandra ka Paxos v2, jismein kam rounds lagte hain, aur unhi keys par saadharan writes',
  },
};
