export const text = {
  // Story: name, tries and endings.
  name: 'Agar network aur tez hota?',
  about: '6G, satellites aur zero delay: tez network se kya badalta hai, aur kya nahi.',
  summary:
    'Teen shehron mein 60 users 30 wallets chalate hain. Network ka delay ghata kar zero kijiye, CP mein bhi aur AP mein bhi. 10 s par toofan Delhi ko kaat deta hai. Raftaar se latency ghatti hai, partition ka asar nahi.',
  why: 'Network kitna bhi tez ho, ek hi paisa do baar kharch nahi hona chahiye.',
  'try.no-delay': 'CP: delay ko zero kar dijiye',
  'try.no-delay.see': '4G par ek payment mein {payment-p50} lagte hain.',
  'try.no-delay.1': '6G par {payment-p50}: shehar toh utne hi door hain.',
  'try.no-delay.2': 'Koi delay nahi: {payment-p50}. Lagta hai consensus muft ho gaya.',
  'try.no-delay.3':
    'Toofan ne Delhi ko kaat diya. Uske paas majority nahi, isliye woh mana karti hai.',
  'try.no-delay-ap': 'AP: koi delay nahi, wahi toofan',
  'try.no-delay-ap.see': 'Teenon shehar ek hi balance dikhate hain.',
  'try.no-delay-ap.1':
    'Delhi kat gayi, phir bhi jawab de rahi hai. Uska balance alag hota ja raha hai.',
  'try.satellites': 'Satellite pehle chalte hain, phir woh bhi band',
  'try.satellites.see': 'Toofan sirf cables kaatega.',
  'try.satellites.1':
    'Cables kat gayi, par partition nahi hua: messages satellite se ja rahe hain.',
  'try.satellites.2': 'Ab satellite links bhi band hain, aur Delhi mana kar rahi hai.',
  'try.coin': 'Quantum: sabke liye ek hi toss',
  'try.coin.see': 'Entanglement se shehron ko ek hi toss milta hai, message nahi.',
  'try.coin.1': 'Heads: faisla sirf Delhi karti hai. Mumbai aur Bengaluru ko mana ho raha hai.',
  'try.coin.2': 'Tails: faisla sirf Mumbai karti hai. Ab Delhi ko mana ho raha hai.',
  'end.satellites':
    'Zyada links se partition kam hota hai, namumkin nahi. Delhi ko {delhi-unanswered} baar mana hua.',
  'end.coin':
    'Toss sirf yeh chunta hai ki kis taraf availability tootegi. Tails par Delhi ko {delhi-unanswered} baar mana hua.',
  'end.violations':
    'Payment mein {payment-p50} lagte hain, aur checker ko {violations} violation mile. Raftaar se AP consistent nahi banta.',
  'end.south':
    'Mumbai aur Bengaluru ko {south-unanswered} baar mana hua, aur Delhi ko {delhi-unanswered} baar.',
  'end.refused':
    'Payment mein {payment-p50} lage; 4G par {today-p50}. Delhi ko {delhi-unanswered} baar mana hua; 4G par {today-delhi-unanswered} baar.',
  'end.answered':
    'Payment mein {payment-p50} lagte hain; 4G aur CP par {today-p50}. Ab tak Delhi ko har baar jawab mila.',
  'said.1': '“1 ms se tez 6G poori duniya mein strong consistency le aayega.”',
  'measured.1':
    '1 ms mein roshni 150 km jaakar laut paati hai. Yahan payment mein {payment-p50} lagte hain; 4G aur CP par {today-p50}.',
  'said.2': '“Satellite hon toh partition hota hi nahi.”',
  'measured.2':
    'Tabhi, agar woh usi toofan mein band na hon. Delhi mein availability: {delhi-availability}.',
  'said.3': '“Entangled machines turant sehmat ho jaati hain, isliye CAP se bach jaati hain.”',
  'measured.3':
    'Entanglement koi message nahi le jaata. Delhi mein {delhi-unanswered} baar mana hua; Mumbai aur Bengaluru mein {south-unanswered} baar.',
  'by.storm': 'Toofan',
  'by.crew': 'Marammat team',
  'decision.cables-cut': 'Delhi ki cables kat jaati hain',
  'decision.satellites-down': 'Delhi ke satellite links band ho jaate hain',
  'decision.cables-repaired': 'Cables phir chalne lagti hain',
  'decision.satellites-up': 'Satellite links phir chalne lagte hain',

  // Controls: choices, sliders, views and readings.
  'slider.network': 'Delay',
  'slider.network.today': '4G',
  'slider.network.today.gloss': 'Phone tak 20 ms, shehron ke beech 20 se 25 ms',
  'slider.network.radio': '6G',
  'slider.network.radio.gloss': 'Phone tak zyada se zyada 1 ms; cables wahi',
  'slider.network.straight': '6G, seedha fibre',
  'slider.network.straight.gloss': 'Koi ghumaav nahi: shehron ke beech 4 se 9 ms',
  'slider.network.nothing': 'Zero delay',
  'slider.network.nothing.gloss': 'Roshni se bhi tez, jo asal mein mumkin nahi',
  'slider.extra': 'Satellite ya quantum sikka',
  'slider.extra.none': 'Koi nahi',
  'slider.extra.low-satellites': 'Paas ke satellite',
  'slider.extra.low-satellites.gloss': '30 ms ke links jo toofan mein bhi chalte hain',
  'slider.extra.high-satellite': 'Door ka satellite',
  'slider.extra.high-satellite.gloss': 'Wahi, par 245 ms; phone sirf 250 ms rukte hain',
  'slider.extra.heads': 'Quantum: heads',
  'slider.extra.heads.gloss': 'CP mein sirf Delhi ka ek replica vote deta hai',
  'slider.extra.tails': 'Quantum: tails',
  'slider.extra.tails.gloss': 'CP mein sirf Mumbai ka ek replica vote deta hai',
  'variant.whole-mumbai': 'CP, bina partition',
  'variant.whole-ap': 'AP, bina partition',
  'variant.cp': 'CP, toofan',
  'variant.ap': 'AP, toofan',
  'reading.payment-p50': 'Payment p50',
  'reading.payment-p50.gloss': 'Safal payments mein se aadhe itne time ke andar ho gaye.',
  'reading.delhi-now': 'Delhi ko jawab (2 s)',
  'reading.delhi-now.gloss': 'Pichhle 2 s mein Delhi ki availability.',
  'reading.delhi-unanswered': 'Delhi mein mana',
  'reading.violations': 'Violations',
  'reading.violations.gloss': 'Aise jawab jo kisi ek kram se mel nahi khaate.',

  // Map: places, people, services, stages and calls.
  'cable.mumbai-delhi-satellite': 'Mumbai-Delhi satellite link',
  'cable.mumbai-bengaluru-satellite': 'Mumbai-Bengaluru satellite link',
  'cable.delhi-bengaluru-satellite': 'Delhi-Bengaluru satellite link',
  'cut.cables-only': 'Delhi ki cables',

  // Claims.
  'claim.today-cp-p50': '4G, CP, bina partition: payments ki p50 latency',
  'claim.today-ap-p50': '4G, AP, bina partition: payments ki p50 latency',
  'claim.radio-cp-p50': '6G, CP, bina partition: payments ki p50 latency',
  'claim.radio-ap-p50': '6G, AP, bina partition: payments ki p50 latency',
  'claim.straight-cp-p50': '6G aur seedha fibre, CP, bina partition: payments ki p50 latency',
  'claim.straight-ap-p50': '6G aur seedha fibre, AP, bina partition: payments ki p50 latency',
  'claim.nothing-cp-p50': 'Bina deri ka network, CP, bina partition: payments ki p50 latency',
  'claim.nothing-ap-p50': 'Bina deri ka network, AP, bina partition: payments ki p50 latency',
  'claim.today-consensus': '4G, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.radio-consensus': '6G, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.straight-consensus':
    '6G aur seedha fibre, leader Mumbai mein: CP ka p50 AP se kitna zyada hai',
  'claim.radio-far-leader': '6G, leader Bengaluru mein: CP ka p50 AP se kitna zyada hai',
  'claim.straight-far-leader':
    '6G aur seedha fibre, leader Delhi mein: CP ka p50 AP se kitna zyada hai',
  'claim.today-stale': '4G, AP, bina partition: stale reads',
  'claim.radio-stale': '6G, AP, bina partition: stale reads',
  'claim.nothing-stale': 'Bina deri ka network, AP, bina partition: stale reads',
  'claim.today-cp-delhi': '4G, CP, Delhi 20 s alag: Delhi mein availability',
  'claim.today-cp-unanswered':
    '4G, CP, Delhi 20 s alag: Delhi ki requests jo mana hui ya time out hui',
  'claim.today-cp-violations': '4G, CP, Delhi 20 s alag: violations',
  'claim.today-ap-answered': '4G, AP, Delhi 20 s alag: availability',
  'claim.today-ap-violations': '4G, AP, Delhi 20 s alag: violations',
  'claim.today-ap-converged': '4G, AP, partition ke baad: replicas converge nahi hue',
  'claim.nothing-cp-delhi': 'Bina deri ka network, CP, Delhi 20 s alag: Delhi mein availability',
  'claim.nothing-cp-unanswered':
    'Bina deri ka network, CP, Delhi 20 s alag: Delhi ki requests jo mana hui ya time out hui',
  'claim.nothing-cp-violations': 'Bina deri ka network, CP, Delhi 20 s alag: violations',
  'claim.nothing-ap-answered': 'Bina deri ka network, AP, Delhi 20 s alag: availability',
  'claim.nothing-ap-violations': 'Bina deri ka network, AP, Delhi 20 s alag: violations',
  'claim.nothing-ap-converged':
    'Bina deri ka network, AP, partition ke baad: replicas converge nahi hue',
  'claim.nothing-cp-gain': 'Bina deri ka network, CP: Delhi ki availability 4G se kitni badhi',
  'claim.low-delhi': 'Neeche ke satellites, CP, sirf cables kati: Delhi mein availability',
  'claim.high-delhi': 'Ooncha satellite, CP: cables kati rehne tak Delhi mein availability',
  'claim.high-south': 'Ooncha satellite, CP: usi dauran Mumbai aur Bengaluru mein availability',
  'claim.heads-delhi': 'Heads, faisla sirf Delhi ka: Delhi mein availability',
  'claim.heads-south': 'Heads: Mumbai aur Bengaluru mein availability',
  'claim.heads-double-spends': 'Heads: ek hi paisa do baar kharch hua',
  'claim.tails-delhi': 'Tails, faisla sirf Mumbai ka: Delhi mein availability',
  'claim.tails-south': 'Tails: Mumbai aur Bengaluru mein availability',
  'claim.tails-double-spends': 'Tails: ek hi paisa do baar kharch hua',
};
