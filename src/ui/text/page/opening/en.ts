import { rupees } from '../../format.ts';
import { spellOutNumber } from '../../grammar/en.ts';

export const en = {
  opening: {
    hello: 'One wallet, two phones, five replicas. Each replica is a copy of the data.',
    agree: (p: { payer: string; amount: number; reader: string; valueSeen: number }) =>
      `${p.payer} pays ${rupees(p.amount)}. The replicas agree. ${p.reader} sees ${rupees(p.valueSeen)}.`,
    agreePays: (p: { payer: string; amount: number }) =>
      `${p.payer} pays ${rupees(p.amount)}. The leader asks the other replicas.`,
    agreePaid: (p: { payer: string; amount: number }) =>
      `${p.payer} pays ${rupees(p.amount)}. The replicas agree.`,
    agreeNoAnswer: (p: { payer: string }) =>
      `${p.payer} has no answer yet. The payment may or may not have happened.`,
    agreeRefused: (p: { payer: string }) => `${p.payer}’s payment was refused. Nothing was paid.`,
    cut: 'Now cut South Mumbai off. Drag across the three glowing cables.',
    severed: 'Nothing crosses: a network partition.',
    parted: (p: { majoritySize: number; minoritySize: number; totalReplicas: number }) =>
      `Nothing crosses: a network partition. ${spellOutNumber(p.majoritySize)} of ${spellOutNumber(p.totalReplicas).toLowerCase()}, a majority, can still decide. ${spellOutNumber(p.minoritySize)} cannot.`,
    partedNobody: (p: { totalReplicas: number }) =>
      `Nothing crosses: a network partition. No side has a majority of the ${spellOutNumber(p.totalReplicas).toLowerCase()}, so none can decide.`,
    partedLeaderLost: 'The leader is in the minority. The majority elects a new one.',
    ask: 'Asha is in the south. Let her pay.',
    refused: (p: { place: string }) =>
      `Refused: ${p.place} cannot reach a majority, so it will not guess.`,
    refusing: (p: { place: string }) => `${p.place} tries to reach the other replicas.`,
    refusedPending: (p: { place: string }) =>
      `Timed out: ${p.place} reached no majority in time, and will not guess.`,
    engineersCp: '(This mode is CP: refuse rather than be wrong.)',
    decided: (p: {
      payer: string;
      amount: number;
      side: string;
      replicaCount: number;
      totalReplicas: number;
    }) =>
      `${p.payer}’s ${rupees(p.amount)} is paid in ${p.side}: ${spellOutNumber(p.replicaCount).toLowerCase()} of ${spellOutNumber(p.totalReplicas).toLowerCase()} replicas, a majority.`,
    engineersAp: '(This mode is AP: always answer.)',
    rule: 'Same partition, same taps. What if it always answered?',
    replay: 'Same network. Only the mode changed.',
    bothAcknowledged: 'Each side said yes alone: split brain, a consistency violation.',
    repair: 'Now repair the cables.',
    repairing: 'The partition is over. The replicas exchange what they missed.',
    settled: (p: { finalBalance: number; payer: string; amount: number }) =>
      `Last write wins: the replicas settle on ${rupees(p.finalBalance)}. ${p.payer}’s ${rupees(p.amount)} payment was confirmed, then overwritten.`,
    settledNothingLost: (p: { finalBalance: number }) =>
      `The replicas settle on ${rupees(p.finalBalance)}. Nothing that was confirmed got lost.`,
    end: 'In a network partition you can have every answer right (CP), or every request answered (AP).',
    relativesArrive: (p: { size: number; balance: number }) =>
      `${p.size} relatives now keep checking the wallet. It starts again with ${rupees(p.balance)}.`,
    endNot: 'Not both. That is CAP.',
    letters: [
      { term: 'Consistency', gloss: 'linearizable, as if there were one copy' },
      { term: 'Availability', gloss: 'every working replica answers' },
      { term: 'Partition tolerance', gloss: 'the system copes with cut cables' },
    ],
  },
  bets: {
    paid: 'Will it be paid?',
    left: 'What will be left?',
    yes: 'Yes',
    no: 'No',
    right: (p: { correctAnswer: string }) => `You were right: ${p.correctAnswer}.`,
    wrong: (p: { userGuess: string; correctAnswer: string }) =>
      `You said: ${p.userGuess}. The run says: ${p.correctAnswer}.`,
  },
  stage: {
    where: (p: { stepNumber: number; stepCount: number }) =>
      `Step ${p.stepNumber} of ${p.stepCount}`,
    steps: 'Steps',
    earlier: 'Earlier steps',
    present: 'Present',
    goOn: (p: { button: string }) => `To go on, press Enter again, or “${p.button}”.`,
    youSaid: 'You said',
    right: 'You were right',
    runResult: 'The run says',
  },
  buttons: {
    bringBack: 'Bring back my earlier run',
    continueLesson: 'Continue',
    runCode: 'Run the code',
    next: 'Next',
    skip: 'Skip',
    cutForMe: 'Cut it for me',
    payAmount: (p: { amount: number }) => `Pay ${rupees(p.amount)}`,
    repairCables: 'Repair the cables',
    close: 'Close',
    back: 'Back',
    dismiss: 'Dismiss',
    giveUp: 'Cancel',
  },
  doors: {
    present: 'Show it to a room',
    learn: 'Learn it step by step',
    free: 'Try it with 15 relatives',
    cap: 'Read the essay',
  },
};

export type OpeningMessages = typeof en;
