import { count } from '../format.ts';
import type { DashboardMessages } from './en.ts';

export const hiLatn: DashboardMessages = {
  label: 'Live metrics',
  headline: 'Khaas numbers',
  availability: {
    term: 'Availability',
    gloss: 'kitne jawab mile',
    of: (p) => `${count(p.closed)} mein ${count(p.answered)}`,
    firstTry: (p) => `${p.answeredPercent} pehli try mein`,
    notCounted: 'Ginti se bahar',
    places: (p) => `${count(p.placeCount)} jagah`,
    allDown: 'kisi chalu replica se nahi poocha',
    grades: { good: 'available', partial: 'degraded', bad: 'unavailable' },
    all: 'Sab clients',
    waiting: 'requests wait mein hain',
    noRequests: 'abhi koi request nahi',
    only: (p) => `Sirf ${p.service}`,
    chart: 'Chart: kab kitni requests ka jawab mila',
  },
  consistency: {
    term: 'Consistency',
    gloss: 'jaise ek hi copy ho',
    mergingGloss: 'merge hone wala data',
    orderedGloss: 'writes ek order mein',
    unchecked: 'Iski jagah paison ka hisaab check hota hai.',
    explained: (p) =>
      p.answerCount === 1
        ? 'Ek hi jawab aaya hai, aur woh sahi hai.'
        : `Saare ${count(p.answerCount)} jawab ek order mein sahi baithte hain.`,
    including: (p) => `inmein ${count(p.violationsAfterRepair)} repair ke baad mili`,
    outside: 'Is window ke bahar run mein anomalies hain.',
    localReads: 'Local read: stale mumkin',
    idle: 'Traffic chalu kijiye, ya phone se kuch kijiye.',
    merging: 'Replicas kuch der alag reh sakte hain; unke changes merge ho jaate hain.',
    ordered:
      'Writes ka order majority tay karti hai; peeche wala replica baad mein barabar ho jaata hai.',
    belowZero: 'Merge mein har write bacha, aur total zero se neeche chala gaya.',
    runningTotal: 'Ab tak anomalies',
    behind: 'replicas peeche',
    behindAnywhere: 'replicas peeche, koi bhi data',
    chart: 'Chart: ab tak ki kul anomalies',
    mergingChart: 'Chart: kitne replicas ke paas sabse naya version nahi hai',
  },
  latency: {
    term: 'Latency',
    gloss: 'jawab ka median time',
    p50: 'p50',
    p99: 'p99',
    noAnswers: 'koi jawab nahi',
    stretched: 'Mumbai ke delay badhaye hain',
    chart: 'Chart: time ke saath median latency',
  },
  axis: { cut: 'cut', fault: 'fault', now: 'abhi' },
  showRequests: 'Yeh requests dikhaiye',
  wholeRun: 'Poora run giniye',
  compare: (p) => `Yahi run ${p.mode ?? 'doosre mode'} mein`,
  report: 'Incident report',
  table: {
    title: 'Charts, table ki shakl mein',
    means: 'Har row run ka ek second hai; sabse naya sabse upar.',
    empty: 'Abhi koi request poori nahi hui.',
    time: 'Kab se',
    seek: 'Is second ke aakhir par jaiye',
    earlier: 'Pehle ke seconds dikhaiye',
  },
};
