import { shared } from '../../upi/text/hi-latn.ts';

export const text = {
  name: 'UPI, tyohaar ki shaam',
  summary:
    '240 customers ek-doosre ko pay karte hain. 60 s se payments das guna ho jaate hain, aur 70 s se 100 s tak network partition ek bank ko alag kar deta hai. Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
  about: 'Peak load par ek bank kat gaya. Kya circuit breaker retry storm ko sambhal lega?',
  why: 'Agar phones ruk-ruk kar poochein, toh har Pending payment poora ya reverse ho jaata hai.',
  'try.evening': 'Ek bank 30 second ke liye kat jaata hai',
  'try.evening.see': 'Har second baarah payments ho rahe hain.',
  'try.evening.1': 'Network partition: Bengaluru bank kat gaya. Adhoore payments badh rahe hain.',
  'try.evening.2': '15 s ke timeout ke baad phones par Pending dikhta hai.',
  'try.evening.3': 'Repair ho gaya. Switch ke retry se har payment poora ya reverse hota hai.',
  'try.storm': 'Retry storm: har second do status checks',
  'try.storm.see': 'Har Pending phone baar-baar poochta hai.',
  'try.storm.1': 'Retry storm se switch overload hua. Mumbai-Delhi ke payments bhi atak gaye.',
  'try.storm.2': 'Bank laut aaya, par retry storm chalu hai.',
  'try.storm-breaker': 'Wahi storm, circuit breaker ke saath',
  'try.storm-breaker.see': 'Lagataar 5 timeouts par woh open hota hai.',
  'try.storm-breaker.1':
    'Open: Meera ko turant mana kar diya. Aakhri timeout ke 5 s baad half-open hoga.',
  'try.storm-breaker.2': 'Bank laut aaya. Uska pehla jawab aate hi breaker closed ho jayega.',
  'end.bystanders':
    'Mumbai-Delhi ke {bystander-requests} payments mein se {bystander-answered} ka jawab aaya. Kul Pending: {timed-out}.',
  'end.compare': '“Saath-saath” mein yahi run bina breaker ke bhi dikhta hai.',
  'end.none-pending': 'Ab tak payments: {payments}, koi Pending nahi.',
  'end.pending':
    'Pending hue: {timed-out}. Baad mein Paid: {paid-late}, reverse hue: {reversed-late}.',
  'end.resolved':
    'Pending hue: {timed-out}. Baad mein Paid: {paid-late}, reverse hue: {reversed-late}, aakhri {last-resolved-at} par.',
  'end.money-conserved': 'Na ek rupaya bana, na gayab hua.',
  'end.money-created': '{money-created} hawa se ban gaye.',
  'end.money-lost': '{money-lost} gayab hain.',
  'end.still-pending': 'Jin phones ne abhi status nahi dekha: {pending}.',
  'said.1':
    '“Diwali par ek payment mein 2.5 s lagte hain, aur 94 % safal hote hain.” (Maane hue aankde.)',
  'measured.1':
    'Latency, p50: {payment-median}. Jawab mila: {payment-availability}. Switch ki capacity hamari setting hai.',
  'reading.other-banks-answered': 'Mumbai–Delhi: jawab',
  'reading.other-banks-answered.gloss':
    'Partition shuru hone ke baad Mumbai aur Delhi ke banks ke beech ke payments. Inhein Bengaluru ke bank ki zaroorat nahi.',
  'person.mumbai-#': 'Mumbai customer #',
  'person.delhi-#': 'Delhi customer #',
  'person.bengaluru-#': 'Bengaluru customer #',

  'claim.whole-answered': 'Bina partition: payments jinka jawab time par aaya',
  'claim.whole-median': 'Bina partition: payment ki p50 latency',
  'claim.cut-pending': 'Ek bank 30 s ke liye kata hua: payments jo Pending hue',
  'claim.cut-paid-late': 'Ek bank 30 s ke liye kata hua: Pending payments jo baad mein ho gaye',
  'claim.cut-open': 'Ek bank 30 s ke liye kata hua: payments jinka aakhir tak faisla nahi hua',
  'claim.cut-money': 'Partition ke beech: rupaye jo ban gaye ya gayab hue',
  'claim.breaker-pending': 'Circuit breaker ke saath: payments jo Pending hue',
  'claim.two-phase-money': '2PC: rupaye jo ban gaye ya gayab hue',
  'claim.lost-money': 'Agar sirf ek bank ke jawab khoyein: rupaye jo ban gaye ya gayab hue',
  'claim.hasty-money': 'Agar sirf jawab khoyein, aur timeout par refund ho: rupaye jo ban gaye',
  'claim.whole-pending': 'Bina partition: payments jo Pending hue',
  'claim.cut-known': 'Repair se lekar switch ko aakhri nateeja pata chalne tak',
  'claim.rule-others': 'Pehla status check 90 s baad: Mumbai-Delhi ke payments jinka jawab aaya',
  'claim.growing-others': 'Exponential backoff: Mumbai-Delhi ke payments jinka jawab aaya',
  'claim.storm-others': 'Retry storm: Mumbai-Delhi ke payments jinka jawab aaya',
  'claim.storm-breaker-others':
    'Wahi storm, circuit breaker ke saath: Mumbai-Delhi ke payments jinka jawab aaya',
  'claim.two-phase-pending': '2PC: partition mein shuru hue payments jo Pending hue',
  'claim.two-phase-doubt': '2PC: kate hue bank mein atke (in doubt) payments',
  'claim.lost-saga-money':
    'Saga aur compensation, agar sirf jawab khoyein: rupaye jo ban gaye ya gayab hue',
  'claim.lost-two-phase-money': '2PC, agar sirf jawab khoyein: rupaye jo ban gaye ya gayab hue',
  'claim.slow-given-back':
    'Ek bank har second paanch entries karta hai: payments jo kat kar laut aaye',
  'claim.limit-given-back': 'Wahi ginti, agar switch par har second chaar ki rate limit ho',
  ...shared,
};
