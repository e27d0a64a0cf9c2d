import { rupees } from '../../../ui/text/format.ts';
import { spellOutNumber } from '../../../ui/text/grammar/en.ts';

type Payment = { clientName: string; amount: number };
type Hosts = { names: string; isPlural: boolean; host: string };
type Holders = { have: number; total: number };

export const en = {
  headline: {
    onItsWay: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} is on its way.`,
    held: (p: Payment & Holders) =>
      `${p.clientName}’s ${rupees(p.amount)} is on ${spellOutNumber(p.have).toLowerCase()} ${p.have === 1 ? 'replica' : 'replicas'}.`,
    committed: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} is committed.`,
    acknowledged: (p: Payment) => `Enough replicas have ${p.clientName}’s ${rupees(p.amount)}.`,
    declined: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} is declined.`,
    toldDeclined: (p: Payment) => `${p.clientName} is told: declined.`,
    paid: (p: Payment) => `${p.clientName} is told: paid.`,
    notPaid: (p: Payment) => `${p.clientName} is told: not paid.`,
    unknown: (p: Payment) => `${p.clientName} is not told what became of it.`,
  },
  line: {
    alone: 'No follower has the entry yet.',
    minority: 'That is no majority: if the leader crashes, the election decides.',
    majority: 'That is a majority, but the leader does not know it yet.',
    committed: (p: Payment) =>
      `A majority has it, so it will survive. ${p.clientName} does not know yet.`,
    waiting: 'The coordinator still waits for acknowledgements.',
    acknowledged: (p: Payment) =>
      `The coordinator has sent its reply. ${p.clientName} does not know yet.`,
    declined: 'The balance does not cover it, so no money moves.',
    spread: (p: Holders) => `It is on ${p.have} of ${p.total} replicas.`,
  },
  /** The result of a payment that got no answer, and the reason for it. */
  unanswered: {
    paid: (p: Payment) => `${p.clientName} got no answer, yet paid ${rupees(p.amount)}.`,
    dropped: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} was never paid.`,
    open: (p: Payment) => `${p.clientName}’s ${rupees(p.amount)} is in doubt.`,
    why: {
      committed: (p: Hosts) =>
        `${p.host} committed it, but no reply arrived in time. A committed entry survives any election.`,
      inherited: (p: Hosts) => `${p.host} had the entry, won the election, and committed it.`,
      spread: 'A write that times out is not rolled back. This one reached every running replica.',
      declined: 'The request timed out. It was committed, and declined for lack of money.',
      'never-stored': 'The request timed out, and no replica stored it.',
      outvoted: (p: Hosts) =>
        `No answer came. ${p.names} had the entry; ${p.host} won the election without it, so it will not be committed.`,
      overwritten: (p: Hosts) =>
        `No answer came. ${p.names} had it, and a newer write took its place.`,
      inLog: (p: Hosts) =>
        `No answer came. ${p.names} ${p.isPlural ? 'have' : 'has'} the entry, which counts only if a leader commits it.`,
      held: (p: Hosts) =>
        `No answer came. ${p.names} ${p.isPlural ? 'have' : 'has'} it, and nothing rolls it back: it will spread, or be overwritten.`,
    },
  },
  paused: 'Time stands still: break something.',
  stopsLabel: 'The stops of the payment',
  stops: {
    leader: 'Leader has it',
    first: 'One has it',
    second: 'Two have it',
    committed: 'Committed',
    acknowledged: 'Enough have it',
    declined: 'Declined',
    timedOut: 'Timed out',
    toldUnknown: 'Reply: unknown',
    told: (p: Payment) => `${p.clientName} is told`,
  },
  gridLabel: 'What each replica knows',
  replica: 'Replica',
  knows: {
    nothing: 'does not have it',
    held: 'has it, not committed',
    unaware: 'committed, not told yet',
    declined: 'knows it is declined',
    stored: 'has it',
    committed: 'knows it is committed',
  },
  roles: { leader: 'leader', coordinator: 'coordinator', down: 'down' },
  crashLeader: 'Crash the leader, and lose its messages',
  crashCoordinator: 'Crash the coordinator, and lose its messages',
  next: 'Next stop',
  playOn: 'Play on',
};

export type PaymentStepsText = typeof en;
