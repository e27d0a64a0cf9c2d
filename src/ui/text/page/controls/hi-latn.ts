import { count, duration, rupees } from '../../format.ts';
import type { ControlMessages } from './en.ts';

export const hiLatn: ControlMessages = {
  bar: {
    label: 'Controls',
    play: 'Play',
    pause: 'Pause',
    undo: 'Undo',
    redo: 'Redo',
    present: 'Dikhaiye',
    others: 'Baaki controls',
    bothPay: 'Dono payment ek saath',
    explain: 'Poori baat',
    repairAll: 'Repair',
    inspect: 'Inspect',
    beside: 'Compare',
    share: 'Share',
    again: 'Phir se shuru',
    settings: 'Settings',
  },
  traffic: {
    label: 'Traffic',
  },
  latencyNotes: {
    noted: (p) => `Latency: ${p.note}.`,
    slowed: (p) => `cables ${p.times} guna dheemi ki hain`,
    without: (p) => `${p.names} ko chhodkar`,
    withoutSome: (p) => `${p.names} ki bina jawab wali requests chhodkar`,
    withoutCount: (p) => `bina jawab wali ${count(p.count)} requests chhodkar`,
  },
  speed: {
    label: 'Speed',
    slowMotion: 'Slow motion',
    waiting: 'aapka intezaar',
  },
  notices: {
    rerouted: (p) => `Ab ${p.via} ke raaste, +${duration(p.extraLatency)}.`,
    reroutedOneMore: (p) =>
      `Ab ${p.via} ke raaste, +${duration(p.extraLatency)}. ${p.joinedRegion} ko ab bhi ek cable jode hue hai.`,
    undone: (p) => `Undo: ${p.actionName}. Jaise hua hi na ho.`,
    mended: (p) => `Faults theek kar diye.${p.hasStorm ? ' Toofan apne aap guzar jayega.' : ''}`,
    nothingBroken: (p) =>
      p.hasStorm
        ? 'Toofan ke siva kuch toota nahi, aur woh apne aap guzar jayega.'
        : 'Abhi kuch toota nahi hai.',
    changesNothing: 'Isse kuch nahi badalta, isliye record nahi hua.',
    otherStroke:
      'Is line se South Mumbai alag nahi hua, ya zyada kat gaya. Teenon chamakti cables ke aar-paar line kheenchiye.',
    'in-the-past': 'Woh pal beet chuka hai.',
    'unknown-entity': 'Is naam ka yahan kuch nahi hai.',
    busy: 'Ek baar mein ek payment: yeh phone abhi jawab ka intezaar kar raha hai.',
    passesDown: 'Replica band ho toh bhi uski site se messages nikal jaate hain.',
    replayed: 'Poora run is mode mein dobara chala: wahi faults, wahi requests.',
    adopted: 'Ab yeh aapka run hai.',
    unfinished: 'Aapka ek lesson adhoora hai.',
    restored: 'Sab wahin hai jahan chhoda tha.',
    stopped: 'Rok diya gaya. Run mein kuch nahi badla.',
    newSeed: (p) => `Seed ${p.seed} · naya run`,
    heldCode:
      'Us run ka apna protocol hai, JavaScript mein likha hua. Woh sandbox mein chalta hai.',
    runFailed:
      'Us run mein engine crash ho gaya, isliye woh dikh nahi sakta. Pichhla run wapas hai, paused.',
    runFailedFresh:
      'Us run mein engine crash ho gaya, isliye woh dikh nahi sakta. Yeh naya run hai, paused.',
    workerReplaced: 'Engine atak gaya tha. Restart karke isi pal tak phir chalaya gaya.',
    hashDiffers: 'Yeh bilkul wahi run nahi hai jo bheja gaya tha: hash alag hai.',
    cannotTune: 'Yeh number yahan fit nahi hota, isliye kuch nahi badla.',
    notFetched:
      'Yeh hissa nahi aa paya. Connection dekhiye, ya page reload kijiye: aapka run bana rahega.',
    idle: 'Teen minute se aapne kuch nahi kiya, isliye run pause kar diya.',
    finished: 'Run khatam ho gaya. Phir se shuru kijiye, ya Undo dabaiye.',
    unknown: (p) => `Ek anjaan notice aaya (${p.noticeKey}).`,
  },
  undone: {
    other: 'pichhla kaam',
    mode: (p) => `mode “${p.mode}”`,
    numbers: 'settings ka badlaav',
    layout: 'replicas ka badlaav',
    traffic: 'traffic ka badlaav',
    mistake: 'injected bug',
    putRight: 'bug ka hatna',
    seed: 'naya seed',
    start: 'nayi shuruaat',
    run: 'doosra run',
    mend: 'sabka repair',
    together: 'jo ek hi pal mein hua',
    cut: (p) => `${p.cableNames} ka cut`,
    heal: (p) => `${p.cableNames} ka repair`,
    check: (p) => `${p.clientName} ka balance check`,
    amount: (p) => `${p.clientName} ka ${rupees(p.amount)} ka payment`,
  },
  inside: {
    inspect: 'Andar dekhiye',
  },
  update: {
    ready: 'Naya version taiyaar hai. Aapka run aur kaam bana rahega.',
    reload: 'Reload kijiye',
  },
  trouble: {
    part: 'Is page ka ek hissa nahi chal paya. Aapka run aur kaam surakshit hai.',
    title: 'Engine start nahi hua',
    noWorker: 'Yeh browser background worker nahi chalata, aur simulation uske bina nahi chalta.',
    crashed: 'Engine ruk gaya aur wapas nahi aaya.',
    reload: 'Phir koshish kijiye',
  },
};
