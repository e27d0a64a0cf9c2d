/** Hinglish sentences of Break more. */
import { count, list } from '../format.ts';
import { amount, share, signed } from './amounts.ts';
import type { HandMessages } from './en.ts';
import type { Ways } from './shapes.ts';

/** Named while they can be taken in at a glance. */
const cablesOf = (cables: readonly string[]): string =>
  cables.length > 3 ? `${count(cables.length)} cables` : list(cables, 'aur');

/** Which way, before what became of it. */
function alongWays(ways: Ways): string {
  switch (ways.kind) {
    case 'one':
      return `${ways.from} se ${ways.to} tak`;
    case 'both':
      return `${ways.from} aur ${ways.to} ke beech`;
    case 'from':
      return `${ways.from} ki har baat par`;
    case 'to':
      return `${ways.to} tak aane wali har baat par`;
    case 'many':
      return `${count(ways.count)} raaston par`;
  }
}

/** What is said there, as the doer of a sentence. */
function saidAlong(ways: Ways): string {
  switch (ways.kind) {
    case 'one':
      return `${ways.from} se ${ways.to} tak ki baat`;
    case 'both':
      return `${ways.from} aur ${ways.to} ke beech ki baat`;
    case 'from':
      return `${ways.from} ki har baat`;
    case 'to':
      return `${ways.to} tak aane wali har baat`;
    case 'many':
      return `${count(ways.count)} raaston ki baat`;
  }
}

export const hiLatn: HandMessages = {
  title: 'Aur todiye',
  means: 'Todte time bhi run chalta rehta hai. Undo = jaise hua hi na ho.',
  parts: {
    copy: 'Ek copy',
    cable: 'Ek cable',
    pair: 'Kaun kisko sunta hai',
    weather: 'Toofan',
    phone: 'Ek phone',
    message: 'Ek message',
  },
  set: 'Lagaiye',
  partsLabel: 'Kya todna hai',
  copy: {
    which: 'Kaun si copy',
    machine: 'Machine',
    crash: 'Crash',
    restart: 'Restart',
    crashMeans:
      'Crash hote hi woh sab gaya jo disk par nahi tha. Restart ke baad copy disk se aage chalti hai.',
    pause: 'Pause',
    resume: 'Resume',
    pauseMeans: 'Pause mein na sunti hai na kuch karti hai, par bhoolti nahi. Jo aaye, rukta hai.',
    clock: 'Iski ghadi',
    clockMeans: 'Stamp isi ghadi se lagte hain, time-out nahi.',
    clockRight: 'sahi',
    clockBy: 'Khud likhiye, ms mein',
    disk: 'Iski disk',
    diskMeans:
      'Disk par har write itna zyada time leta hai. Jo rakhna zaroori hai, uska jawab likhne ke baad hi jaata hai.',
    diskUsual: 'normal',
    diskBy: 'Khud likhiye, ms mein',
    look: 'Andar dekhiye',
  },
  cable: {
    named: 'Baaki se kaat dijiye',
    which: 'Kaun si cable',
    cut: 'Kaatiye',
    repair: 'Repair',
    cutMeans: 'Cut ke time jo message cable par hai, wahin khatam ho jaata hai.',
    loss: 'Kitna kho deti hai',
    lossMeans: 'Har 100 messages mein se itne. Jawab na aane par dobara bheje jaate hain.',
    goneMeans: 'Har 100 messages mein se itne. Kisi ko pata nahi chalta ki kho gaye.',
    lossBy: 'Khud likhiye, % mein',
    lossUsual: 'kuch nahi',
    extra: 'Har baar itna zyada time',
    extraBy: 'Khud likhiye, ms mein',
    extraUsual: 'kuch nahi',
    table: 'Saari cables',
    name: 'Cable',
    state: 'Haalat',
    delay: 'Delay',
    whole: 'judi',
    isCut: 'kati',
    inStorm: 'toofan mein',
    lossShort: 'Loss',
    deed: 'Kaam',
    choose: (p) => `${p.cable}: loss aur delay`,
  },
  pair: {
    means: 'Row bolti hai, column sunta hai. Dabane se woh ek raasta band hota hai ya khulta hai.',
    grid: 'Kaun kisko sunta hai',
    corner: 'bole ↓ sune →',
    press: 'Dabane par',
    blocks: 'block karna',
    blocksMeans: 'Us raaste ka message pahunchte hi khatam ho jaata hai.',
    holds: 'rokna',
    holdsMeans: 'Us raaste ki baat rukti hai, aur aapke chhodne par pahunchti hai.',
    says: (p) => `${p.place} ki har baat`,
    heard: (p) => `${p.place} jo bhi sunta hai`,
    cell: ({ from, to, shown }) => {
      switch (shown) {
        case 'hears':
          return `${to} sunta hai ${from} ko`;
        case 'blocked':
          return `${from} se ${to}: block`;
        case 'held':
          return `${from} se ${to}: roka hua`;
        case 'both':
          return `${from} se ${to}: block, aur roka hua`;
        case 'cut':
          return `${from} se ${to}: koi cable nahi bachi`;
        case 'still':
          return `${from} se ${to}: ek band ya pause hai`;
      }
    },
    legend: {
      hears: 'sunta hai',
      blocked: 'block',
      held: 'roka hua',
      both: 'block aur roka hua',
      cut: 'cable nahi bachi',
      still: 'band ya pause',
    },
    two: 'Do jagahon ke beech',
    from: 'Kahan se',
    to: 'Kahan tak',
    block: { one: 'Ek taraf block', both: 'Dono taraf block', end: 'Dono taraf kholiye' },
    hold: { one: 'Ek taraf rokiye', both: 'Dono taraf rokiye', end: 'Dono taraf chhodiye' },
    release: 'Chhodiye',
  },
  weather: {
    means:
      'Toofan mein paar hone ka time teen guna, 5 % zyada loss, aur connection beech-beech mein tootta hai. Scenario ne cable ki bandwidth tay ki ho, toh uska 60 % hi bachta hai.',
    lasts: 'Kitni der',
    take: 'Map par le jaiye',
    over: (p) => (p.cables.length === 0 ? 'Neeche koi cable nahi' : `Neeche ${cablesOf(p.cables)}`),
    tool: 'Toofan',
    toolHelp: 'Arrow se hilaiye, Enter se barsaiye, Escape se hataiye.',
    here: 'Yahin barse',
    leave: 'Rehne dijiye',
    nowOver: (p) => `${p.cable}: ${amount(p.left)} baaki`,
    none: 'Abhi koi toofan nahi.',
    now: 'Abhi',
  },
  phone: {
    which: 'Kiska phone',
    means:
      'Roaming phone: doosri jagah jaata hai aur wahin ki copy se poochta hai. Map par uska pin kheench bhi sakte hain.',
    usesWhich: 'Kahan hai',
    moveTo: (p) => `${p.place} bhejiye`,
    menu: (p) => `${p.who} ka phone kahan jaye`,
    sticky: 'Ek hi copy se poochne par jo dikha, dikhta rahega; copy badalne par shayad nahi.',
  },
  message: {
    means: 'Yeh sab abhi raaste mein hain. Pehle pause kijiye; map par bhi inko daba sakte hain.',
    pause: 'Pause',
    list: 'Abhi raaste mein',
    none: 'Abhi raaste mein kuch nahi hai.',
    rest: (p) => `Background mein aur: ${count(p.messages)}`,
    which: 'Kaun sa message?',
    drop: 'Drop kijiye',
    double: 'Do baar bhejiye',
    hold: 'Rokiye',
    holdFor: (p) => `${amount(p.lasts)} rokiye`,
    release: 'Jaane dijiye',
    held: (p) => `Ruka hua: ${p.what}`,
    own: {
      request: (p) => `${p.who} ki request`,
      answer: (p) => `${p.who} ke liye jawab`,
    },
    relayed: {
      request: (p) => `${p.who} ki request, ${p.from} se ${p.to} tak`,
      answer: (p) => `${p.who} ke liye jawab, ${p.from} se ${p.to} tak`,
    },
    between: {
      request: (p) => `${p.from} se ${p.to} ka sawaal`,
      copy: (p) => `${p.from} se ${p.to} ki copy`,
      vote: (p) => `vote ki maang, ${p.from} aur ${p.to} ke beech`,
      answer: (p) => `${p.from} se ${p.to} ka jawab`,
      beat: (p) => `${p.from} se ${p.to} ka heartbeat`,
      repair: (p) => `${p.from} se ${p.to} ka repair`,
    },
    serving: (p) => `${p.what} (${p.who} ke liye)`,
    notHere: (p) => `Is system mein nahi: ${p.what}`,
    inVain: (p) =>
      `Is rule mein nahi: yahan aisa message hai hi nahi, ya pehle hi pahunch chuka tha. Message: ${p.what}.`,
  },
  now: {
    title: 'Abhi kya toota hai',
    nothing:
      'Cables ke siva kuch nahi: saari copies chal rahi hain, aur sab ek doosre ko sun sakte hain.',
    end: (p) => `${p.what}: ${p.how}`,
    crashed: (p) => `${p.place} band hai`,
    paused: (p) =>
      p.waiting === 0
        ? `${p.place} pause par hai`
        : `${p.place} pause par hai · ruke messages: ${count(p.waiting)}`,
    clock: (p) => `${p.place} ki ghadi ${signed(p.by)}`,
    disk: (p) => `${p.place} ki disk +${amount(p.by)}`,
    loss: (p) => `${p.cable}: ${share(p.share)} loss`,
    extra: (p) => `${p.cable} +${amount(p.by)}`,
    cut: (p) => `${p.cable} kati hai`,
    storm: (p) => `${p.cable} par toofan · ${amount(p.left)} baaki`,
    blocked: (p) => `Block: ${alongWays(p.ways)}`,
    held: (p) => `Roka hua: ${alongWays(p.ways)}`,
    moved: (p) => `${p.who} ka phone ghar se door: ${p.place} par`,
    back: 'Wapas ghar',
    right: 'Sahi kijiye',
    asUsual: 'Normal',
    open: 'Kholiye',
  },
  mute: {
    dumb: 'sunta hai, bol nahi sakta',
    deaf: 'bolta hai, sun nahi sakta',
    alone: 'na bol sakta, na sun sakta',
    someDeaf: (p) => `${p.of} mein se ${p.count} isko nahi ${p.count === 1 ? 'sunta' : 'sunte'}`,
  },
  tag: {
    clock: (p) => signed(p.by),
    disk: (p) => `+${amount(p.by)}`,
    loss: (p) => `${share(p.share)} loss`,
    extra: (p) => `+${amount(p.by)}`,
    storm: 'toofan',
  },
  more: (p) => `${p.thing}: aur options`,
  menu: (p) => `${p.thing} ke saath kya karna hai`,
  deeds: {
    clockAhead: (p) => `Ghadi +${amount(p.by)}`,
    clockRight: 'Ghadi sahi kijiye',
    diskSlow: (p) => `Disk +${amount(p.by)}`,
    diskUsual: 'Disk normal',
    dumb: 'Bhejna band',
    heard: 'Bhejna chalu',
    deaf: 'Receive band',
    hearing: 'Receive chalu',
    lose: (p) => `${share(p.share)} loss`,
    loseNothing: 'Loss band',
    slow: (p) => `${amount(p.by)} dheemi`,
    quick: 'Normal speed',
    storm: (p) => `${amount(p.lasts)} ka toofan`,
  },
  switchNow: {
    lead: 'Run chalta rahega, naye rule ke saath. Har copy apne paas jo hai usi se shuru karegi; iske liye cut ke paar kuch nahi jaata.',
    to: (p) => `Ab se: ${p.rule}`,
    other: 'Page par rule chunna kuch aur karta hai: wahi cuts aur taps shuru se phir chalte hain.',
  },
  done: {
    crash: (p) => `${p.place} crash: jo disk par nahi tha, gaya.`,
    restart: (p) => `${p.place} phir chal pada, disk par jo tha usse.`,
    pause: (p) => `${p.place} pause: na sunta hai na kuch karta hai, bhoolta kuch nahi.`,
    resume: (p) => `${p.place} phir chal raha hai. Jo ruka tha, ab aata hai.`,
    skew: (p) =>
      p.offset === 0
        ? `${p.place} ki ghadi phir sahi hai.`
        : `${p.place} ki ghadi ab ${amount(Math.abs(p.offset))} ${p.offset > 0 ? 'aage' : 'peeche'} hai.`,
    disk: (p) =>
      p.by === 0
        ? `${p.place} ki disk phir normal hai.`
        : `${p.place} ki disk par likhne mein ab ${amount(p.by)} zyada lagta hai.`,
    loss: (p) =>
      p.share === 0
        ? `${p.cable} ab kuch nahi khoti.`
        : `${p.cable} ab ${share(p.share)} messages kho deti hai.`,
    extra: (p) =>
      p.by === 0
        ? `${p.cable} phir normal speed par hai.`
        : `${p.cable} paar karne mein ab ${amount(p.by)} zyada lagta hai.`,
    block: ({ ways }) => {
      switch (ways.kind) {
        case 'one':
          return `${ways.to} ab ${ways.from} ko nahi sunta.`;
        case 'both':
          return `${ways.from} aur ${ways.to} ab ek doosre ko nahi sunte.`;
        case 'from':
          return `${ways.from} ko ab koi nahi sunta.`;
        case 'to':
          return `${ways.to} ab kisi ko nahi sunta.`;
        case 'many':
          return `Ab ${count(ways.count)} raaste block hain.`;
      }
    },
    unblock: ({ ways }) => {
      switch (ways.kind) {
        case 'one':
          return `${ways.to} phir ${ways.from} ko sun sakta hai.`;
        case 'both':
          return `${ways.from} aur ${ways.to} phir ek doosre ko sun sakte hain.`;
        case 'from':
          return `${ways.from} ko phir sab sun sakte hain.`;
        case 'to':
          return `${ways.to} phir sabko sun sakta hai.`;
        case 'many':
          return `${count(ways.count)} raaste phir khule hain.`;
      }
    },
    hold: (p) => `${saidAlong(p.ways)} ab rukti hai. Khota kuch nahi.`,
    release: (p) => `${saidAlong(p.ways)} jo ruki thi, ab pahunchti hai.`,
    storm: (p) => `${cablesOf(p.cables)} par ${amount(p.lasts)} ka toofan.`,
    move: (p) => `${p.who} ka phone ab ${p.place} par hai aur wahin ki copy se poochta hai.`,
    drop: (p) => `Drop hua: ${p.what}. Koi isko dobara nahi bhejega.`,
    double: (p) => `Message do baar bheja: ${p.what}.`,
    holdOne: (p) => `Message roka: ${p.what}. Jahan pahunchega, wahin rukega.`,
    holdFor: (p) => `Message ${amount(p.lasts)} roka: ${p.what}. Jahan pahunchega, wahin rukega.`,
    releaseOne: (p) => `Message jaane diya: ${p.what}.`,
    members: (p) => `Ab se yeh tay karenge: ${p.places}.`,
    switch: (p) => `Ab se rule: ${p.rule}.`,
    answer: (p) => `${p.who} ko agla jawab machine nahi, aap denge.`,
    home: (p) => `${p.who} ka phone phir ghar par hai: ${p.place}.`,
  },
  nothing: {
    crash: (p) => `${p.place} pehle se band hai.`,
    restart: (p) => `${p.place} crash nahi hua: restart karne ko kuch nahi.`,
    pause: (p) => `${p.place} abhi chal hi nahi raha: pause karne ko kuch nahi.`,
    resume: (p) => `${p.place} pause par nahi hai: resume karne ko kuch nahi.`,
    skew: (p) => `${p.place} ki ghadi pehle se aisi hai.`,
    disk: (p) => `${p.place} ki disk pehle se aisi hai.`,
    loss: (p) => `${p.cable} pehle se utna hi khoti hai.`,
    extra: (p) => `${p.cable} mein pehle se utna hi time lagta hai.`,
    cut: (p) => `Pehle se kati: ${cablesOf(p.cables)}.`,
    heal: (p) => `${cablesOf(p.cables)} mein repair karne ko kuch nahi.`,
    block: (p) => `${alongWays(p.ways)} pehle se block hai.`,
    unblock: (p) => `${alongWays(p.ways)} kuch block nahi hai.`,
    hold: (p) => `${alongWays(p.ways)} pehle se roka hua hai.`,
    release: (p) => `${alongWays(p.ways)} kuch roka hua nahi hai.`,
    storm: 'In cables par pehle se isse lamba toofan hai.',
    move: (p) => `${p.who} ka phone pehle se ${p.place} par hai.`,
    message: (p) => `Ab raaste mein nahi: ${p.what}.`,
    members: 'Pehle se yahi tay karte hain.',
    switch: 'Pehle se yahi rule hai.',
    answer: (p) => `${p.who} ke liye yahi jawab pehle se taiyaar hai.`,
  },
  undone: {
    crash: (p) => `${p.place} ka crash`,
    restart: (p) => `${p.place} ka restart`,
    pause: (p) => `${p.place} ka pause`,
    resume: (p) => `${p.place} ka resume`,
    skew: (p) => `${p.place} ki ghadi ka badlaav`,
    disk: (p) => `${p.place} ki disk ka badlaav`,
    loss: (p) => `${p.cable} ke loss ka badlaav`,
    extra: (p) => `${p.cable} ke delay ka badlaav`,
    block: (p) => `${alongWays(p.ways)} block`,
    unblock: (p) => `${alongWays(p.ways)} block hatana`,
    hold: (p) => `${alongWays(p.ways)} rokna`,
    release: (p) => `${alongWays(p.ways)} chhodna`,
    storm: (p) => `${cablesOf(p.cables)} par toofan`,
    move: (p) => `${p.who} ka ${p.place} par jaana`,
    drop: (p) => `${p.what}: drop karna`,
    double: (p) => `${p.what}: do baar bhejna`,
    holdOne: (p) => `${p.what}: rokna`,
    releaseOne: (p) => `${p.what}: jaane dena`,
    members: 'kaun tay kare, iska badlaav',
    switch: 'rule ka badlaav',
    answer: (p) => `${p.who} ko aapka jawab`,
  },
};
