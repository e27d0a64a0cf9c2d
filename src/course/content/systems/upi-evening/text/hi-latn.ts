import { sharedUpiText } from '../../upi/text/hi-latn.ts';

export const text = {
  name: 'UPI, tyohaar ki shaam',
  summary:
    '240 customers ek-doosre ko pay karte hain. 60 s se payments das guna ho jaate hain, aur 70 s se 100 s tak network partition ek bank ko alag kar deta hai. Yeh aasaan model hai, NPCI ya kisi bank ka nahi.',
  about: 'Peak par ek bank ki line kat gayi. Kya baaki banks bhi fail honge?',
  why: 'Agar phones ruk-ruk kar poochein, toh har Pending payment poora ya reverse ho jaata hai.',
  question: 'Peak par ek bank ki line kate, toh kya baaki banks bhi fail honge?',
  setting:
    'Banks ke beech har payment ek switch (teen servers) se hokar jaata hai. 15 s tak nateeja na mile, toh phone Pending dikhakar status poochta hai.',
  answer:
    'Ho sakte hain, agar phones poochte rahein. Backoff isko rokta hai, aur breaker se kam payments atakte hain.',
  prediction:
    'Bengaluru bank ki line kategi, aur phones baar-baar status poochenge. Baaki banks ke aapsi payments ka kya hoga?',
  'prediction.1': 'Koi bhi mana nahi hoga',
  'prediction.2': 'Kuch mana ho jayenge',
  cap: 'Partition mein consistency ke liye sirf kate bank ke payments rokne padte hain (CP). Baaki payments fail hon, toh wajah overload hai, CAP nahi.',
  'say.cut': 'Bengaluru bank ki line kat gayi. Uske payments switch mein atak rahe hain.',
  'demo.storm': 'Poochte rehna',
  'demo.storm.next': 'Bank ki line kaatiye',
  'demo.storm.2': 'Payment Pending ho, toh phone har second do baar status poochta hai.',
  'demo.storm.3': 'Switch ki queue bhar gayi. Mumbai–Delhi ke payments bhi fail hote hain.',
  'demo.storm.rule': 'Status checks sabki queue bhar dete hain.',
  'demo.storm.gloss': 'har second do baar',
  'end.storm':
    'Keemat: {refused-by-overload} payments mana hue. Inmein {bystanders-refused} ka Bengaluru bank se lena-dena nahi tha.',
  'demo.backoff': 'Backoff',
  'demo.backoff.next': 'Ruk-ruk kar poochiye',
  'demo.backoff.2': 'Backoff mein phone 1, 2, 4, phir 8 s rukkar status poochta hai.',
  'demo.backoff.3': 'Switch kisi ko mana nahi karta, par adhoore payments badhte hain.',
  'demo.backoff.rule': 'Backoff se outage ek bank tak rehta hai.',
  'demo.backoff.gloss': 'ruk-ruk kar',
  'end.backoff':
    'Keemat: {pending-now} payments ab bhi Pending hain, aur unki khabar der se milegi.',
  'demo.storm-breaker': 'Breaker bhi',
  'demo.storm-breaker.next': 'Circuit breaker lagaiye',
  'demo.storm-breaker.2': '5 timeouts ke baad circuit breaker naye payments rokta hai.',
  'demo.storm-breaker.3': 'Pending sirf pehle wale payments hain. Queue lagbhag khaali hai.',
  'demo.storm-breaker.rule': 'Breaker se kam logon ke paise atakte hain.',
  'demo.storm-breaker.gloss': 'kate bank par rok',
  'end.storm-breaker':
    'Keemat: breaker ne {refused-by-breaker} naye payments bina koshish kiye rok diye.',
  'reading.bystanders-refused.scope': 'doosre banks',
  'end.none-pending': 'Ab tak {payments} payments hue, aur koi Pending nahi hai.',
  'end.pending':
    '{timed-out} payments Pending hue. Baad mein {paid-late} poore hue, aur {reversed-late} laut aaye.',
  'end.resolved':
    '{timed-out} payments Pending hue. Baad mein {paid-late} poore hue, aur {reversed-late} laut aaye. Aakhri ka faisla {last-resolved-at} par hua.',
  'end.money-conserved': 'Na ek rupaya bana, na gayab hua.',
  'end.money-created': '{money-created} hawa se ban gaye.',
  'end.money-lost': '{money-lost} gayab hain.',
  'end.still-pending': 'Jin phones ne abhi status nahi dekha: {pending}.',
  'mechanism.title': 'Switch par aata kaam',
  'mechanism.requests': 'payments',
  'mechanism.replication': 'replication',
  'mechanism.lane.others': 'Baaki banks ke aapsi payments',
  'mechanism.lane.bengaluru': 'Bengaluru bank wale payments',
  'exercise.question': 'Phone kitni jaldi-jaldi pooche ki baaki banks ke payments fail na hon?',
  'exercise.control': 'Do status checks ke beech ka time',
  'exercise.option.every-500': '0.5 s',
  'exercise.option.every-1000': '1 s',
  'exercise.option.every-2000': '2 s',
  'exercise.option.every-16000': '16 s',
  'exercise.option.every-45000': '45 s',
  'exercise.fail':
    'Baaki banks ke {bystanders-refused} payments mana hue. Khabar {news-delay} tak der se mili.',
  'exercise.pass': 'Unka koi payment fail nahi hua, par khabar {news-delay} tak der se mili.',
  'exercise.outcome': '{bystanders-refused} fail',
  'exercise.price': '{news-delay} der',
  'said.1':
    '“Diwali par ek payment mein 2.5 s lagte hain, aur 94 % safal hote hain.” (Maane hue aankde.)',
  'measured.1':
    'Latency, p50: {payment-median}. Jawab mila: {payment-availability}. Switch ki capacity hamari setting hai.',
  'reading.other-banks-answered': 'Mumbai–Delhi: jawab',
  'reading.other-banks-answered.gloss':
    'Partition shuru hone ke baad Mumbai aur Delhi ke banks ke beech ke payments. Inko Bengaluru ke bank ki zaroorat nahi.',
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
  ...sharedUpiText,
};
