import type { Availability } from '../../../../engine/internal.ts';
import { count, plural } from '../../../../ui/text/format.ts';

type Count = { count: number };

export const en = {
  name: 'Every R and W',
  withoutUnanswered: 'not counting unanswered requests',
  lead: {
    answered: (p: Count) =>
      `Your run under ${plural(p.count, 'setting')}. Press one to switch to it.`,
    latency: (p: Count & { note: string }) =>
      `Latency under ${plural(p.count, 'setting')}${p.note ? `, ${p.note}` : ''}. Press one to switch to it.`,
  },
  legend: {
    reads: 'reads',
    payments: 'payments',
    overlap: (p: Count) => `below the dotted line: R + W > ${p.count}`,
  },
  /** Short verdicts. Each must fit inside a grid cell on a phone. */
  labels: {
    lost: (p: Count) => `${count(p.count)} lost`,
    stale: (p: Count) => `${count(p.count)} stale`,
    wrong: (p: Count) => `${count(p.count)} wrong`,
    noneWrong: '0 wrong',
    noneYet: 'none yet',
    noneHere: 'none here',
    refuses: 'refuses',
    nobody: 'nobody',
    noRequests: '–',
  },
  verdicts: {
    wrong: (p: { verdict: string; counts: string }) => `${p.verdict}: ${p.counts}.`,
    noneWrong:
      'Linearizable so far. A read meets every confirmed write, but two payments can still race.',
    noneYet: 'Linearizable so far, but a read can miss a write.',
    noneHere: 'No anomaly during this fault, but some at other times.',
    refuses: 'No answer was wrong, but not every request can be answered.',
    nobody: 'Nothing was answered, so nothing was wrong.',
    noRequests: 'No request has ended yet.',
  },
  service: (p: { reads: string; payments: string }) =>
    `Reads: ${p.reads}. Payments: ${p.payments}.`,
  answered: (p: Availability) =>
    p.closed === 0 ? 'none has ended' : `${count(p.answered)} of ${count(p.closed)} answered`,
  hasBoth: 'Every request was answered rightly.',
  readsFirst: (p: { read: number }) =>
    `A payment reads the balance first, so it needs ${p.read} replicas too.`,
  everybody: 'everybody',
  nobody: 'nobody',
  conclusions: {
    waits: 'Without a fault, a larger quorum costs time.',
    cutOne: 'Cut a cable to see who is still answered.',
    tooEarly: 'No request has ended since the fault.',
    waiting: 'Some settings are still waiting for a quorum.',
    playOn: 'Let the run play, or make a payment.',
    none: 'No setting answers everybody and is never wrong.',
    noneOfThese: 'None of these answers everybody and is never wrong.',
    theorem: 'That is the CAP theorem, on your own cut.',
    some: (p: { withBoth: number }) =>
      `During the fault, ${plural(p.withBoth, 'setting')} answered every request rightly.`,
    mayBeLuck: 'Where R and W do not overlap, that is luck.',
    payOnBoth: 'Pay on one side of the cut, and then use the other side.',
    downUncounted: 'Requests to a replica that was down are not counted.',
  },
};

export type QuorumGridText = typeof en;
