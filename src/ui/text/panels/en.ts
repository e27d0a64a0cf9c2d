import { exactSeconds, formatSimTime } from '../format.ts';
import { valueNounsFor, MONEY_NOUNS } from '../datatypes/en.ts';
import type { ValueSubject } from '../datatypes/record.ts';
import type { ValueNounsEn } from '../datatypes/en.ts';

const panelMessages = (nouns: ValueNounsEn) => ({
  speed: {
    slow: (p: { factor: string }) => `Slow motion ${p.factor}`,
    here: (p: { simulatedPerSecond: string }) => `1 s here = ${p.simulatedPerSecond} there`,
    auto: 'Auto',
    autoMeans: 'Slows down for your own requests, and for the playground’s elections.',
  },
  traffic: {
    off: 'Nobody else',
    relatives: 'Relatives check',
    light: 'Strangers pay',
    heavy: 'A crowd pays',
    /** Shown instead of `off` as the traffic level if the scenario's scripted clients still send requests. */
    scripted: 'Scripted',
    clients: (p: { clientCount: number }) => `${p.clientCount} background clients`,
  },
  manual: [
    {
      task: 'Cut the network',
      how: 'Drag across the cables, or tap one. Tap a replica to crash it. Undo takes back any action.',
    },
    {
      task: 'Compare the modes',
      how: 'CP, AP and Tunable replay the same actions. The button beside them sets quorums and timeouts.',
    },
    {
      task: 'Find out why',
      how: 'Press a number to see its requests. The magnifier in the bottom bar opens proofs, replicas and messages.',
    },
    {
      task: 'Go back in time',
      how: 'Drag the line at the bottom. Acting in the past starts a branch, and the old one stays.',
    },
    {
      task: 'Keep and share',
      how: 'Share gives a link to what is on screen, pictures and files. What you build stays on this device, under Tools, My work.',
    },
  ],
  tested: {
    label: 'System under test:',
    show: 'Back to its run',
    other: 'Choose another',
    onMap: 'The run on screen is the one that is tested.',
    back: 'Back to the test',
    decide: 'Round trips',
    operate: 'The open run',
    file: 'Open a file',
  },
  choices: {
    theme: 'Colours',
    themes: { system: 'As the device', light: 'Light', dark: 'Dark' },
    sound: 'Sound',
    soundMeans: 'A snip, a thud, a chime',
    fullscreen: 'Full screen',
  },
  offline: {
    save: 'Save for offline',
    saving: 'Saving for offline use',
    saved: 'Saved for offline use',
    whole: 'Everything works without a network, in this language.',
    playground: (p: { size: string }) =>
      `The playground already works without a network. The rest takes ${p.size}.`,
    left: (p: { size: string }) => `${p.size} is not saved yet.`,
    failed: (p: { size: string }) => `The download stopped, and ${p.size} is not saved yet.`,
    otherLanguage: (p: { language: string }) =>
      `${p.language} is not saved on this device. Choose it once while you are online.`,
  },
  about: {
    title: 'About this run',
    broken: (p: { bugs: readonly string[] }) =>
      `Injected bugs: ${p.bugs.join(', ')}. A correct system does not do this.`,
    real: (p: { protocolName: string }) =>
      `No film: a ${p.protocolName} cluster runs in this page, message by message. Every number is measured from it.`,
    chosen: 'Chosen by us',
    seed: 'Seed',
    mode: 'Mode',
    hash: (p: { time: number }) => `Hash at ${exactSeconds(p.time)}\u00a0s`,
    hashMeans: (p: { time: number }) =>
      `On the command line “simulate” prints the same with --until ${exactSeconds(p.time)}s.`,
    revision: 'Engine revision',
    replicas: 'Replicas',
    start: (p: { initialValue: number }) =>
      nouns === MONEY_NOUNS
        ? `The wallet starts with ${nouns.formatAmount(p.initialValue)}.`
        : nouns.initialValue(p.initialValue),
    timeline: 'What the scenario itself does',
    acts: 'Interventions, in order',
    noActs: 'Nothing yet.',
    act: {
      cut: (p: { time: number; cableNames: string }) =>
        `${formatSimTime(p.time)}: cut ${p.cableNames}`,
      heal: (p: { time: number; cableNames: string }) =>
        `${formatSimTime(p.time)}: repaired ${p.cableNames}`,
      pay: (p: { time: number; clientName: string; amount: number }) =>
        `${formatSimTime(p.time)}: ${p.clientName} ${nouns.pastTense('pay', p.amount)}`,
      check: (p: { time: number; clientName: string }) =>
        `${formatSimTime(p.time)}: ${p.clientName} ${nouns === MONEY_NOUNS ? 'checked' : 'looked'}`,
      fault: (p: { time: number; faultText: string }) => `${formatSimTime(p.time)}: ${p.faultText}`,
      add: (p: { time: number; clientName: string; amount: number }) =>
        `${formatSimTime(p.time)}: ${p.clientName} ${nouns.pastTense('add', p.amount)}`,
      set: (p: { time: number; clientName: string; amount: number }) =>
        `${formatSimTime(p.time)}: ${p.clientName} ${nouns.pastTense('write', p.amount)}`,
    },
    pinned:
      'The opening’s seed is picked so that the leader sits in the north. Its delays and timeouts are drawn from it; the amounts and the scripted taps are ours.',
    drawn: 'Delays and timeouts are drawn from the seed.',
    another: 'Another seed',
    notice: 'Licences and credits',
    same: 'The same seed and the same interventions give the same hash on every machine.',
  },
  system: {
    link: 'Paste a link somebody shared',
    open: 'Open',
    file: 'Open a file',
    fileMeans: 'A run, a scenario, or any file exported here. It never leaves this device.',
    stays: 'What runs now stays until the new one has been read without errors.',
  },
  keys: {
    title: 'Keys',
    on: 'Single keys switched on',
    list: {
      enter: 'the glowing button',
      cuts: (p: { cutShortcuts: string }) => `cut: ${p.cutShortcuts}`,
      zero: 'repair all',
      m: 'change the mode',
      pay: `${nouns.writeVerb} from the first / second phone`,
      undo: 'undo',
      redo: 'redo',
      space: 'play or pause',
      step: 'one step back / forward',
      leap: 'to the answer, or new leader, before / after',
      a: 'Auto speed',
      zoom: 'map closer / farther',
      pan: 'move a closer map; with the mouse: Shift and drag',
      whole: 'the whole map',
      escape: 'close, or cancel a drag',
    },
    clicker: 'Clicker, when shown to a room',
    clicks: {
      next: 'on: the glowing button, or the next thing that happened',
      back: 'back to the one before',
      dark: 'dark screen; any key brings it back',
      again: 'start again',
      leave: 'stop presenting',
    },
    names: { space: 'Space', enter: 'Enter', escape: 'Esc', home: 'Home' },
  },
});

export type PanelMessages = ReturnType<typeof panelMessages>;
/** Returns the messages, worded for the kind of value that the run stores, such as money. */
export const forValueKind = (subject: ValueSubject): PanelMessages =>
  panelMessages(valueNounsFor(subject));
export const en = forValueKind('rupees');
