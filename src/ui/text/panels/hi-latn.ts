import { exactSeconds, formatSimTime } from '../format.ts';
import type { PanelMessages } from './en.ts';
import { valueNounsFor, MONEY_NOUNS } from '../datatypes/hi-latn.ts';
import type { ValueSubject } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

const panelMessages = (nouns: ValueNounsHi): PanelMessages => ({
  speed: {
    slow: (p) => `Slow motion ${p.factor}`,
    here: (p) => `yahan 1 s = wahan ${p.simulatedPerSecond}`,
    auto: 'Auto',
    autoMeans: 'Aapki requests aur playground ke elections ke dauran dheema chalta hai.',
  },
  traffic: {
    off: 'Aur koi nahi',
    relatives: 'Rishtedaar balance dekhte hain',
    light: 'Ajnabi pay karte hain',
    heavy: 'Bahut se customers pay karte hain',
    scripted: 'Scripted',
    clients: (p) => `${p.clientCount} background clients`,
  },
  manual: [
    {
      task: 'Network kaatiye',
      how: 'Cables ke aar-paar drag kijiye, ya kisi cable par tap kijiye. Replica ko crash karne ke liye us par tap kijiye. Har action Undo ho sakta hai.',
    },
    {
      task: 'Modes compare kijiye',
      how: 'CP, AP aur Tunable wahi actions dobara chalate hain. Quorum aur timeout unke paas wale button se badaliye.',
    },
    {
      task: 'Wajah jaaniye',
      how: 'Kisi number ko dabaiye, uski requests dikhengi. Saboot, replicas aur messages neeche ke lens wale button mein hain.',
    },
    {
      task: 'Time mein peeche jaiye',
      how: 'Neeche ki line drag kijiye. Peeche jaakar kuch karenge toh nayi branch banegi, aur purani bhi rahegi.',
    },
    {
      task: 'Save aur share kijiye',
      how: 'Jo screen par hai, uska link, picture aur file Share mein milte hain. Aapki banayi har cheez isi device par Tools ke “Mera kaam” mein rehti hai.',
    },
  ],
  tested: {
    label: 'Is system ka test hoga:',
    show: 'Iske run par lautiye',
    other: 'Doosra chuniye',
    onMap: 'Wahi run test hota hai jo screen par khula hai.',
    back: 'Test par lautiye',
    decide: 'Round trips',
    operate: 'Khula hua run',
    file: 'File kholiye',
  },
  choices: {
    theme: 'Theme',
    themes: { system: 'Device jaisa', light: 'Light', dark: 'Dark' },
    sound: 'Sound',
    soundMeans: 'Ek snip, ek thud, ek chime',
    fullscreen: 'Full screen',
  },
  offline: {
    save: 'Offline ke liye save kijiye',
    saving: 'Offline ke liye save ho raha hai',
    saved: 'Offline ke liye save ho gaya',
    whole: 'Is bhasha mein sab kuch bina network ke chalega.',
    playground: (p) => `Playground abhi se bina network ke chalta hai. Baaki sab ${p.size} ka hai.`,
    left: (p) => `${p.size} save hona baaki hai.`,
    failed: (p) => `Download ruk gaya; ${p.size} save hona baaki hai.`,
    otherLanguage: (p) =>
      `${p.language} aapke device par save nahi hai. Online hone par isko ek baar chun lijiye.`,
  },
  about: {
    title: 'Is run ke baare mein',
    broken: (p) => `Injected bugs: ${p.bugs.join(', ')}. Sahi system aisa nahi karta.`,
    real: (p) =>
      `Yeh recording nahi hai: is page mein ${p.protocolName} cluster chal raha hai, ek-ek message. Har number wahin se naapa gaya hai.`,
    chosen: 'Jo humne chuna',
    seed: 'Seed',
    mode: 'Mode',
    hash: (p) => `${exactSeconds(p.time)}\u00a0s par hash`,
    hashMeans: (p) =>
      `Command line par “simulate” --until ${exactSeconds(p.time)}s ke saath yahi hash deta hai.`,
    revision: 'Engine revision',
    replicas: 'Replicas',
    start: (p) =>
      nouns === MONEY_NOUNS
        ? `Wallet ${nouns.formatAmount(p.initialValue)} se shuru hota hai.`
        : nouns.initialValue(p.initialValue),
    timeline: 'Scenario khud kya karta hai',
    acts: 'Interventions, order se',
    noActs: 'Abhi kuch nahi.',
    act: {
      cut: (p) => `${formatSimTime(p.time)}: Cut: ${p.cableNames}`,
      heal: (p) => `${formatSimTime(p.time)}: Repair: ${p.cableNames}`,
      pay: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}`,
      check: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} ka ${nouns === MONEY_NOUNS ? 'balance check' : nouns.nouns.check}`,
      fault: (p) => `${formatSimTime(p.time)}: ${p.faultText}`,
      add: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} ka deposit` : nouns.changeName('add', p.amount)}`,
      set: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} ka ${nouns === MONEY_NOUNS ? `${nouns.formatAmount(p.amount)} write` : nouns.changeName('write', p.amount)}`,
    },
    pinned:
      'Opening ka seed aise chuna hai ki leader north mein ho. Delays aur timeouts usi se nikalte hain; amounts aur scripted taps hamare hain.',
    drawn: 'Delays aur timeouts seed se nikalte hain.',
    another: 'Doosra seed',
    notice: 'Licence aur credits',
    same: 'Wahi seed, wahi interventions: har machine par wahi hash.',
  },
  system: {
    link: 'Kisi ka share kiya link paste kijiye',
    open: 'Kholiye',
    file: 'File kholiye',
    fileMeans:
      'Run, scenario, ya yahan se export ki hui koi bhi file. Yeh is device se bahar nahi jaati.',
    stays: 'Jab tak nayi file theek na ho, purana chalta rahega.',
  },
  keys: {
    title: 'Keys',
    on: 'Ek key wale shortcuts',
    list: {
      enter: 'chamakta button',
      cuts: (p) => `kaatiye: ${p.cutShortcuts}`,
      zero: 'sab repair',
      m: 'mode badaliye',
      pay: `pehle / doosre phone se ${nouns.actionNoun}`,
      undo: 'undo',
      redo: 'redo',
      space: 'play ya pause',
      step: 'ek step peeche / aage',
      leap: 'pichhle / agle jawab ya naye leader par',
      a: 'Auto speed',
      zoom: 'map bada / chhota',
      pan: 'bada kiya hua map khiskaiye; mouse se: Shift aur drag',
      whole: 'poora map',
      escape: 'band kijiye, ya cut chhod dijiye',
    },
    clicker: 'Clicker, projector par dikhate time',
    clicks: {
      next: 'aage: chamakta button, ya agla event',
      back: 'usse pehle wala event',
      dark: 'screen kaali; kisi bhi key se wapas',
      again: 'phir shuru se',
      leave: 'presenter view band kijiye',
    },
    names: { space: 'Space', enter: 'Enter', escape: 'Esc', home: 'Home' },
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as money. */
export const forValueKind = (subject: ValueSubject): PanelMessages =>
  panelMessages(valueNounsFor(subject));
export const hiLatn = forValueKind('rupees');
