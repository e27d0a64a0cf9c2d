import type { PaxosWords } from '../en/paxos.ts';

export const paxosText: PaxosWords = {
  log: {
    prepared: (p) =>
      `Prepare: ${p.proposerName} Paxos shuru karta hai, aur replicas se ballot ${p.ballot} ka promise maangta hai: ${p.operationName}.`,
    preparedAgain: (p) =>
      `Prepare: ${p.proposerName} bade ballot ${p.ballot} ke saath phir koshish karta hai: ${p.operationName}.`,
    promised: (p) =>
      `Promise: majority (${p.promiserNames}) ${p.proposerName} se vaada karti hai ki ${p.ballot} se chhota ballot accept nahi karegi.`,
    finishing: (p) =>
      `${p.proposerName} ko ek proposal milta hai jo accept hua hai, par commit nahi: ${p.version}. Ho sakta hai woh chuna ja chuka ho, isliye ${p.proposerName} pehle usko poora karta hai.`,
    recognised: (p) =>
      `${p.proposerName} dekhta hai ki is request ka faisla ho chuka hai, isliye isko dobara apply nahi karta: ${p.operationName}.`,
    proposed: (p) =>
      `Read: sabse naya version hai ${p.latestVersion}. Propose: ${p.proposerName} usi ke aadhar par ballot ${p.ballot} ka proposal bhejta hai: ${p.operationName}.`,
    proposedEmpty: (p) =>
      `Read: sabse naya version hai ${p.latestVersion}. Propose: ${p.proposerName} ko kuch likhna nahi hai (${p.operationName}), kyunki yeh sirf read hai ya decline hoga. Uska khaali proposal chhote ballot wale adhoore proposals ko rok deta hai.`,
    chosen: (p) =>
      `Accepted: majority (${p.acceptorNames}) ne accept kiya, isliye yeh proposal chuna gaya: ${p.version}. ${p.proposerName} Commit bhejta hai.`,
    partlyAccepted: (p) =>
      `Reject: ${p.proposerName} ka ballot ${p.ballot} sirf minority ne accept kiya; baaki ${p.higherBallot} ko promise de chuke hain. Koi doosra proposer isko ab bhi poora kar sakta hai, isliye nateeja pata nahi: ${p.operationName}.`,
    lost: (p) =>
      `Reject: ${p.proposerName} ka ballot ${p.ballot} haar gaya, kyunki bade ballot ${p.higherBallot} ko promise mil chuka hai. Jeetne wala value badal sakta hai, isliye ${p.proposerName} random der rukkar shuru se koshish karega: ${p.operationName}.`,
  },
  messages: {
    'paxos-prepare': (p) =>
      `Prepare: ${p.sender} ${p.receiver} se ballot ${p.ballot} ka promise maangta hai: ${p.operationName}.`,
    'paxos-promise': (p) =>
      `Promise: ${p.sender} ${p.receiver} se vaada karta hai ki ${p.ballot} se chhota ballot accept nahi karega, aur batata hai ki pichhli baar kya accept kiya tha.`,
    'paxos-reject': (p) =>
      `Reject: ${p.sender} ${p.receiver} ka ballot ${p.ballot} nahi maanta, kyunki woh bade ballot ${p.higherBallot} ko promise de chuka hai.`,
    'paxos-read': (p) =>
      `Read: ${p.sender} ${p.receiver} se uska version maangta hai: ${p.operationName}.`,
    'paxos-read-reply': (p) =>
      `${p.sender} ${p.receiver} ko apna version batata hai: ${p.version}.`,
    'paxos-propose': (p) =>
      `Propose: ${p.sender} ${p.receiver} se ballot ${p.ballot} ka proposal accept karne ko kehta hai: ${p.version}.`,
    'paxos-accepted': (p) =>
      `Accepted: ${p.sender} ${p.receiver} ko batata hai ki ballot ${p.ballot} ka proposal uski disk par hai.`,
    'paxos-commit': (p) =>
      `Commit: ${p.sender} ${p.receiver} se chuna hua version rakhne ko kehta hai: ${p.version}.`,
    'paxos-commit-ack': (p) => `${p.sender} ${p.receiver} ko Commit ka ack bhejta hai.`,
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
    waiting: (p) => `${p.phaseName}: ${p.quorumSize} mein se ${p.replyCount} jawab`,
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
