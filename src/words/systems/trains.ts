import { plural } from '../counted/en.ts';
import { count, duration } from '../format.ts';
import type { SystemWords } from '../system.ts';

/** Reads of boards, and how they ended; `apart`: those on the minority side of a partition. */
interface Numbers {
  readonly looks: number;
  readonly answered: number;
  readonly old: number;
  readonly apart: number;
  readonly silent: number;
  readonly wrong: number;
  /** By the control room while it was cut off, and what others heard of it. */
  readonly announced: number;
  readonly arrived: number;
  /** Micros. */
  readonly lasted: number;
}

export const says: SystemWords<Numbers> = {
  en: {
    name: 'Station boards',
    means:
      'Five boards along one cable, each with a replica: a copy of the data. In a network partition the north can refuse (CP) or risk a stale read (AP). No mode lets it know the new time.',
    gallery: {
      about: 'In a network partition, should a board refuse or risk a stale read?',
      why: 'It refuses rather than be wrong: no answer is better than the wrong platform.',
      tries: {
        wait: {
          title: 'CP: cut the line, and look up at Borivali',
          see: 'Borivali’s replica cannot reach a majority.',
          turns: ['Kabir’s read at Borivali was refused: consistent, but unavailable.'],
        },
        guess: {
          title: 'AP: let every board answer',
          see: 'Borivali goes on showing the last value it heard.',
          turns: ['Kabir was answered at once, with an old value: a stale read.'],
        },
        'say-how-old': {
          title: 'Bounded staleness: at most 10 s old',
          see: 'Borivali also shows how old its value may be.',
          turns: [
            'Kabir got an answer, and how stale it may be.',
            'Past 10 s every replica refuses, in the south too: the other side may have written.',
          ],
          came: (n) =>
            `Of ${count(n.apart)} reads on the minority side, ${count(n.apart - n.silent)} were answered with their age. ${count(n.silent)} were refused: past the staleness bound.`,
        },
        control: {
          title: 'CP: cut off the control room instead',
          see: 'The majority, from Dadar on, gets no new time.',
          turns: ['Kabir got old news, yet no stale read: no newer write was committed.'],
          came: (n) =>
            `The control room tried ${plural(n.announced, 'write', 'writes')}; ${n.arrived === 0 ? 'none' : count(n.arrived)} got through. From Dadar on the boards stayed consistent, on old news.`,
        },
      },
      end: (n) => {
        if (n.apart === 0) return 'So far nobody has read a board that was cut off.';
        if (n.silent === n.apart)
          return `The minority side was unavailable: ${plural(n.apart, 'read', 'reads')} refused, none answered.`;
        if (n.silent === 0)
          return `The minority side stayed available: ${plural(n.apart, 'read', 'reads')} answered, ${count(n.wrong)} of them stale.`;
        return `Reads on the minority side: ${count(n.apart)}. Refused: ${count(n.silent)}. Stale: ${count(n.wrong)}.`;
      },
      beside: [
        {
          episode: '“Consistency: everyone sees the same data at the same time.”',
          run: (n) =>
            `Not quite. Linearizable: once anyone has read a value, nobody reads an older one. Stale reads: ${count(n.old)} of ${count(n.answered)}.`,
        },
        {
          episode: '“Availability: some part of the system is always up.”',
          run: (n) =>
            `CAP asks for more: every working replica answers. Reads answered: ${count(n.answered)} of ${count(n.looks)}.`,
        },
        {
          episode: '“A partition is a machine that fails.”',
          run: (n) =>
            `No: the replicas are up, but cannot reach each other. Partitioned so far: ${duration(n.lasted)}.`,
        },
      ],
    },
    claims: {
      'whole-cp-answered': 'CP, no partition: reads answered',
      'whole-cp-behind': 'CP, no partition: stale reads',
      'whole-ap-answered': 'AP, no partition: reads answered',
      'whole-ap-slowest': 'AP, no partition: the highest read latency',
      'whole-ap-behind': 'AP, no partition: stale reads',
      'cut-cp-north-asked': 'Reads in the north during the partition',
      'cut-cp-north-answered': 'CP: of these, answered',
      'cut-cp-south-answered': 'CP: reads answered in the south meanwhile',
      'cut-ap-north-answered': 'AP: reads answered in the north during the partition',
      'cut-ap-north-behind': 'AP: of these, stale reads',
      'cut-ap-north-oldest': 'AP: for how long the worst of them had been stale',
      'dark-north-answered': 'Bounded staleness: reads answered in the north during the partition',
      'dark-north-oldest': 'Bounded staleness: the highest age that a replica reported',
      'dark-older-than-told': 'Bounded staleness: answers older than reported',
      'platform-ap-taken':
        'AP: of “platform 4” in the south and “platform 6” in the north, writes accepted',
      'platform-ap-six': 'AP, last write wins: replicas that say 6 a second after the repair',
      'platform-ap-lost':
        'AP, last write wins: writes of platform 4 that were acknowledged, then lost',
      'platform-cp-refused': 'CP: writes of a platform that were refused',
      'platform-cp-four': 'CP: replicas that say 4 a second after the repair',
      'control-cp-answered':
        'CP, the control room cut off: reads answered from Dadar on, after the first second',
      'control-cp-behind': 'CP, the control room cut off: stale reads there',
      'control-cp-announced': 'CP, the control room cut off: its writes that were committed',
    },
  },
  'hi-Latn': {
    name: 'Station boards',
    means:
      'Ek cable par paanch boards, har ek ka apna replica, yaani data ki ek copy. Agar network partition ho, toh north ya toh mana karega (CP), ya purani value dega: stale read (AP). Naya time kisi bhi mode mein pata nahi chalega.',
    gallery: {
      about: 'Network partition mein board mana kare, ya stale read ka risk le?',
      why: 'Sahi jawab, warna mana: galat platform batane se jawab na dena behtar hai.',
      tries: {
        wait: {
          title: 'CP: line kaatkar Borivali ka board dekhiye',
          see: 'Uske replica ko majority nahi milti.',
          turns: ['Borivali mein Kabir ka read mana hua: consistency bachi, availability tooti.'],
        },
        guess: {
          title: 'AP: har board ko jawab dene dijiye',
          see: 'Borivali aakhri mili value dikhata rehta hai.',
          turns: ['Kabir ko turant jawab mila, par value purani thi: yeh stale read hai.'],
        },
        'say-how-old': {
          title: 'Bounded staleness: 10 s se purana nahi',
          see: 'Board batata hai ki value kitni purani hai.',
          turns: [
            'Kabir ko jawab mila, aur yeh bhi ki woh kitna stale ho sakta hai.',
            '10 s baad har replica mana karta hai, south mein bhi: shayad udhar write hua ho.',
          ],
          came: (n) =>
            `Kati hui taraf ${count(n.apart)} reads hue. ${count(n.apart - n.silent)} ka jawab staleness ke saath mila. ${count(n.silent)} mana hue, kyunki value zyada purani thi.`,
        },
        control: {
          title: 'CP: control room ko alag kijiye',
          see: 'Majority tak naya time nahi pahunchta.',
          turns: [
            'Kabir ko purani khabar mili, par stale read nahi: naya write commit hi nahi hua.',
          ],
          came: (n) =>
            `Control room ne ${count(n.announced)} baar naya time bheja; commit hue writes: ${count(n.arrived)}. Dadar se aage boards consistent rahe, par khabar purani thi.`,
        },
      },
      end: (n) => {
        if (n.apart === 0) return 'Abhi tak kisi kate hue board par read nahi hua.';
        if (n.silent === n.apart)
          return `Kati hui taraf availability tooti: ${count(n.apart)} baar read hua, ek baar bhi jawab nahi mila.`;
        if (n.silent === 0)
          return `Kati hui taraf availability bani rahi: ${count(n.apart)} baar read hua, har baar jawab mila. Stale reads: ${count(n.wrong)}.`;
        return `Kati hui taraf ${count(n.apart)} baar read hua. Mana hue: ${count(n.silent)}. Stale reads: ${count(n.wrong)}.`;
      },
      beside: [
        {
          episode: '“Consistency: sabko ek hi time par ek hi data dikhta hai.”',
          run: (n) =>
            `Poora sach nahi. Linearizable: kisi ne ek value padh li, toh phir kisi ko usse purani nahi milti. Stale reads: ${count(n.answered)} mein se ${count(n.old)}.`,
        },
        {
          episode: '“Availability: system ka koi na koi hissa chalta rahe.”',
          run: (n) =>
            `CAP isse zyada maangta hai: har chalu replica jawab de. ${count(n.looks)} reads mein se ${count(n.answered)} ka jawab mila.`,
        },
        {
          episode: '“Partition yaani koi machine band ho gayi.”',
          run: (n) =>
            `Nahi: replicas chalu hain, par ek-doosre tak pahunch nahi paate. Ab tak partition: ${duration(n.lasted)}.`,
        },
      ],
    },
    claims: {
      'whole-cp-answered': 'CP, bina partition: reads jinka jawab mila',
      'whole-cp-behind': 'CP, bina partition: stale reads',
      'whole-ap-answered': 'AP, bina partition: reads jinka jawab mila',
      'whole-ap-slowest': 'AP, bina partition: read ki sabse zyada latency',
      'whole-ap-behind': 'AP, bina partition: stale reads',
      'cut-cp-north-asked': 'Partition ke dauran north ke reads',
      'cut-cp-north-answered': 'CP: unmein se kitnon ka jawab mila',
      'cut-cp-south-answered': 'CP: us dauran south ke reads jinka jawab mila',
      'cut-ap-north-answered': 'AP: partition ke dauran north ke reads jinka jawab mila',
      'cut-ap-north-behind': 'AP: unmein se stale reads',
      'cut-ap-north-oldest': 'AP: sabse purana jawab kitni der se stale tha',
      'dark-north-answered':
        'Bounded staleness: partition ke dauran north ke reads jinka jawab mila',
      'dark-north-oldest': 'Bounded staleness: replica ke apne hisaab se sabse purana jawab',
      'dark-older-than-told': 'Bounded staleness: jawab jo bataye gaye time se zyada purane nikle',
      'platform-ap-taken':
        'AP: south mein “platform 4” aur north mein “platform 6”, inmein se kitne writes maane gaye',
      'platform-ap-six': 'AP, last write wins: repair ke ek second baad kitne replicas par 6 hai',
      'platform-ap-lost': 'AP, last write wins: platform 4 ke writes jo confirm hue, phir kho gaye',
      'platform-cp-refused': 'CP: platform ke kitne writes mana hue',
      'platform-cp-four': 'CP: repair ke ek second baad kitne replicas par 4 hai',
      'control-cp-answered':
        'CP, control room alag: pehle second ke baad Dadar se aage ke reads jinka jawab mila',
      'control-cp-behind': 'CP, control room alag: wahan ke stale reads',
      'control-cp-announced': 'CP, control room alag: uske kitne writes commit hue',
    },
  },
  hi: {
    name: 'स्टेशन के बोर्ड',
    means:
      'एक केबल पर पाँच बोर्ड, हर एक का अपना replica, यानी डेटा की एक कॉपी। अगर network partition हो (नेटवर्क कटे), तो नॉर्थ या तो मना करेगा (CP), या पुरानी वैल्यू देगा: stale read (AP)। नया समय किसी भी mode में पता नहीं चलेगा।',
    gallery: {
      about: 'Network partition में बोर्ड मना करे, या stale read का जोखिम ले?',
      why: 'सही जवाब, वरना मना: ग़लत प्लेटफ़ॉर्म बताने से जवाब न देना बेहतर है।',
      tries: {
        wait: {
          title: 'CP: लाइन काटिए, और बोरीवली का बोर्ड देखिए',
          see: 'बोरीवली का replica majority तक नहीं पहुँच सकता।',
          turns: ['बोरीवली में कबीर का read मना हुआ: consistency बची, availability टूटी।'],
        },
        guess: {
          title: 'AP: हर बोर्ड को जवाब देने दीजिए',
          see: 'बोरीवली वही वैल्यू दिखाता है जो उसे आख़िरी बार मिली थी।',
          turns: ['कबीर को तुरंत जवाब मिला, पर वैल्यू पुरानी थी: यह stale read है।'],
        },
        'say-how-old': {
          title: 'Bounded staleness: 10 सेकंड से पुराना नहीं',
          see: 'बोरीवली यह भी बताता है कि वैल्यू कितनी पुरानी हो सकती है।',
          turns: [
            'कबीर को जवाब मिला, और यह भी कि वह कितना stale हो सकता है।',
            '10 सेकंड बाद हर replica मना करता है, साउथ में भी: शायद उधर write हुआ हो।',
          ],
          came: (n) =>
            `कटी हुई तरफ़ ${count(n.apart)} read हुए। ${count(n.apart - n.silent)} का जवाब staleness के साथ मिला। ${count(n.silent)} मना हुए, क्योंकि वैल्यू ज़्यादा पुरानी थी।`,
        },
        control: {
          title: 'CP: इस बार कंट्रोल रूम को अलग कीजिए',
          see: 'majority दादर से आगे है, पर वहाँ नया समय नहीं पहुँचता।',
          turns: ['कबीर को पुरानी ख़बर मिली, पर stale read नहीं: नया write commit ही नहीं हुआ।'],
          came: (n) =>
            `कंट्रोल रूम ने ${count(n.announced)} बार नया समय भेजा; commit हुए write: ${count(n.arrived)}। दादर से आगे बोर्ड consistent रहे, पर ख़बर पुरानी थी।`,
        },
      },
      end: (n) => {
        if (n.apart === 0) return 'अभी तक किसी कटे हुए बोर्ड पर read नहीं हुआ।';
        if (n.silent === n.apart)
          return `कटी हुई तरफ़ availability टूटी: ${count(n.apart)} बार read हुआ, एक बार भी जवाब नहीं मिला।`;
        if (n.silent === 0)
          return `कटी हुई तरफ़ availability बनी रही: ${count(n.apart)} बार read हुआ, हर बार जवाब मिला। Stale reads: ${count(n.wrong)}।`;
        return `कटी हुई तरफ़ ${count(n.apart)} बार read हुआ। मना हुए: ${count(n.silent)}। Stale reads: ${count(n.wrong)}।`;
      },
      beside: [
        {
          episode: '“Consistency: सबको एक ही समय पर एक ही डेटा दिखता है।”',
          run: (n) =>
            `पूरा सच नहीं। Linearizable: किसी ने एक वैल्यू पढ़ ली, तो फिर किसी को उससे पुरानी नहीं मिलती। Stale reads: ${count(n.answered)} में से ${count(n.old)}।`,
        },
        {
          episode: '“Availability: सिस्टम का कोई न कोई हिस्सा चलता रहे।”',
          run: (n) =>
            `CAP इससे ज़्यादा माँगता है: हर चालू replica जवाब दे। ${count(n.looks)} read में से ${count(n.answered)} का जवाब मिला।`,
        },
        {
          episode: '“Partition यानी कोई मशीन बंद हो गई।”',
          run: (n) =>
            `नहीं: replica चालू हैं, पर एक-दूसरे तक पहुँच नहीं पाते। अब तक partition: ${duration(n.lasted)}।`,
        },
      ],
    },
    claims: {
      'whole-cp-answered': 'CP, बिना partition: read जिनका जवाब मिला',
      'whole-cp-behind': 'CP, बिना partition: stale reads',
      'whole-ap-answered': 'AP, बिना partition: read जिनका जवाब मिला',
      'whole-ap-slowest': 'AP, बिना partition: read की सबसे ज़्यादा latency',
      'whole-ap-behind': 'AP, बिना partition: stale reads',
      'cut-cp-north-asked': 'Partition के दौरान नॉर्थ के read',
      'cut-cp-north-answered': 'CP: उनमें से कितनों का जवाब मिला',
      'cut-cp-south-answered': 'CP: उस दौरान साउथ के read जिनका जवाब मिला',
      'cut-ap-north-answered': 'AP: partition के दौरान नॉर्थ के read जिनका जवाब मिला',
      'cut-ap-north-behind': 'AP: उनमें से stale reads',
      'cut-ap-north-oldest': 'AP: सबसे पुराना जवाब कितनी देर से stale था',
      'dark-north-answered': 'Bounded staleness: partition के दौरान नॉर्थ के read जिनका जवाब मिला',
      'dark-north-oldest': 'Bounded staleness: replica के अपने हिसाब से सबसे पुराना जवाब',
      'dark-older-than-told': 'Bounded staleness: जवाब जो बताए गए समय से ज़्यादा पुराने निकले',
      'platform-ap-taken': 'AP: साउथ में “प्लेटफ़ॉर्म 4” और नॉर्थ में “प्लेटफ़ॉर्म 6”, इनमें से कितने write माने गए',
      'platform-ap-six': 'AP, last write wins: रिपेयर के एक सेकंड बाद कितने replica पर 6 है',
      'platform-ap-lost': 'AP, last write wins: प्लेटफ़ॉर्म 4 के write जो कन्फ़र्म हुए, फिर खो गए',
      'platform-cp-refused': 'CP: प्लेटफ़ॉर्म के कितने write मना हुए',
      'platform-cp-four': 'CP: रिपेयर के एक सेकंड बाद कितने replica पर 4 है',
      'control-cp-answered': 'CP, कंट्रोल रूम अलग: पहले सेकंड के बाद दादर से आगे के read जिनका जवाब मिला',
      'control-cp-behind': 'CP, कंट्रोल रूम अलग: वहाँ के stale reads',
      'control-cp-announced': 'CP, कंट्रोल रूम अलग: उसके कितने write commit हुए',
    },
  },
};
