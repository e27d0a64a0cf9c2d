import { rupees } from '../../format.ts';
import { spellOutNumber } from '../../grammar/hi.ts';
import type { OpeningMessages } from './en.ts';

export const hi: OpeningMessages = {
  opening: {
    hello: 'एक फ़ैमिली वॉलेट, दो फ़ोन। पाँचों डेटा सेंटर में एक-एक replica है: बैलेंस की एक कॉपी।',
    agree: (p) =>
      `${p.payer} ने ${rupees(p.amount)} का पेमेंट किया। सब replica मेल खाते हैं। ${p.reader} को ${rupees(p.valueSeen)} दिखे।`,
    agreePays: (p) => `${p.payer} का ${rupees(p.amount)} का पेमेंट: leader सबसे पूछ रहा है।`,
    agreePaid: (p) => `${p.payer} ने ${rupees(p.amount)} का पेमेंट किया। सब replica मेल खाते हैं।`,
    agreeNoAnswer: (p) => `${p.payer} को अभी जवाब नहीं मिला। पेमेंट हुआ या नहीं, पता नहीं।`,
    agreeRefused: (p) => `${p.payer} का पेमेंट मना हो गया। पैसे नहीं कटे।`,
    cut: 'अब साउथ मुंबई को अलग कीजिए। तीनों चमकती केबलों के आर-पार लाइन खींचिए।',
    severed: 'नेटवर्क कट गया: यह partition है।',
    parted: (p) =>
      `नेटवर्क कट गया: यह partition है। ${spellOutNumber(p.totalReplicas)} में से ${spellOutNumber(p.majoritySize)} (majority) फ़ैसला ले सकते हैं, बाक़ी ${spellOutNumber(p.minoritySize)} नहीं।`,
    partedNobody: (p) =>
      `नेटवर्क कट गया: यह partition है। ${spellOutNumber(p.totalReplicas)} की majority किसी तरफ़ नहीं, इसलिए कोई फ़ैसला नहीं ले सकता।`,
    partedLeaderLost: 'Leader छोटे हिस्से में रह गया। Majority नया leader चुनेगी।',
    ask: 'अब साउथ में आशा के फ़ोन से पेमेंट कीजिए।',
    refused: (p) => `${p.place} को majority नहीं मिली, इसलिए उसने पेमेंट से मना कर दिया।`,
    refusing: (p) => `${p.place} बाक़ी replica तक पहुँचने की कोशिश कर रहा है।`,
    refusedPending: (p) => `Timeout हुआ: ${p.place} को समय पर majority नहीं मिली।`,
    engineersCp: '(यह CP mode है: सही जवाब, वरना मना।)',
    decided: (p) =>
      `${p.payer} का ${rupees(p.amount)} का पेमेंट हो गया: ${p.side} में ${p.totalReplicas} में से ${p.replicaCount} replica हैं, यानी majority।`,
    engineersAp: '(यह AP mode है: जवाब ज़रूर।)',
    rule: 'वही partition, वही टैप। अगर डेटाबेस हमेशा जवाब दे, तो क्या होगा?',
    replay: 'नेटवर्क वही है। सिर्फ़ mode बदला है।',
    bothAcknowledged: 'दोनों हिस्सों ने अलग-अलग हाँ कह दी: यह split brain है, consistency का violation।',
    repair: 'अब केबल रिपेयर कीजिए।',
    repairing: 'Partition ख़त्म हुआ। Replica आपस में हिसाब मिला रहे हैं।',
    settled: (p) =>
      `Last write wins: अब हर replica में ${rupees(p.finalBalance)} हैं। ${p.payer} का ${rupees(p.amount)} का पेमेंट कन्फ़र्म होकर भी मिट गया।`,
    settledNothingLost: (p) =>
      `अब हर replica में ${rupees(p.finalBalance)} हैं। जो कन्फ़र्म हुआ था, वह सब बचा है।`,
    end: 'Network partition में या तो हर जवाब सही होगा (CP), या हर रिक्वेस्ट का जवाब मिलेगा (AP)।',
    relativesArrive: (p) =>
      `अब ${p.size} रिश्तेदार बैलेंस देखते रहेंगे। वॉलेट में फिर से ${rupees(p.balance)} होंगे।`,
    endNot: 'दोनों साथ नहीं। यही CAP है।',
    letters: [
      { term: 'Consistency', gloss: 'linearizable, जैसे एक ही कॉपी हो' },
      { term: 'Availability', gloss: 'हर चालू replica जवाब देता है' },
      { term: 'Partition tolerance', gloss: 'सिस्टम नेटवर्क का कटना झेल लेता है' },
    ],
  },
  bets: {
    paid: 'पेमेंट होगा?',
    left: 'कितना बचेगा?',
    yes: 'हाँ',
    no: 'नहीं',
    right: (p) => `आपने सही कहा: ${p.correctAnswer}।`,
    wrong: (p) => `आपने कहा: ${p.userGuess}। नतीजा: ${p.correctAnswer}।`,
  },
  stage: {
    where: (p) => `स्टेप ${p.stepNumber}/${p.stepCount}`,
    steps: 'स्टेप',
    earlier: 'पिछले स्टेप',
    present: 'दिखाइए',
    goOn: (p) => `आगे बढ़ने के लिए फिर से Enter, या “${p.button}” दबाइए।`,
    youSaid: 'आपने कहा',
    right: 'आपने सही कहा',
    runResult: 'नतीजा',
  },
  buttons: {
    bringBack: 'मेरा पिछला रन वापस लाइए',
    continueLesson: 'जारी रखिए',
    runCode: 'कोड चलाइए',
    next: 'आगे',
    skip: 'स्किप',
    cutForMe: 'मेरे लिए काट दीजिए',
    payAmount: (p) => `${rupees(p.amount)} पेमेंट`,
    repairCables: 'केबल रिपेयर कीजिए',
    close: 'बंद कीजिए',
    back: 'वापस',
    dismiss: 'हटाइए',
    giveUp: 'कैंसल',
  },
  doors: {
    present: 'प्रोजेक्टर पर दिखाइए',
    learn: 'स्टेप बाय स्टेप सीखिए',
    free: '15 रिश्तेदारों के साथ ख़ुद आज़माइए',
    cap: 'लेख पढ़िए',
  },
};
