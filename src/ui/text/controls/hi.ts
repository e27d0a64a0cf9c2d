import { count, formatSimTime, rupees } from '../format.ts';
import type { ControlMessages } from './en.ts';

export const hi: ControlMessages = {
  views: 'Replica और फ़ोन पर क्या दिखे',
  sliders: {
    lead: 'कुछ बदलिए, रन फिर से चलेगा।',
    compare: 'आमने-सामने तुलना कीजिए',
  },
  readings: { label: 'नतीजे', must: 'invariant टूटा', goal: 'क़ीमत', soFar: 'अब तक' },
  cases: {
    title: 'मामले',
    reconciliation: 'Reconciliation: हिसाब का मिलान',
    moneyCreated: 'बिना कटे जमा रुपये',
    reading: 'आँकड़ा',
    nothing: 'इस रन के अपने कोई आँकड़े नहीं हैं।',
    none: 'अभी तक कोई मामला नहीं।',
    notItemised: 'यह आँकड़ा एक कुल जोड़ है: इसके अलग-अलग मामले नहीं हैं।',
    headers: { what: 'कौन, कहाँ, कब', amount: 'कितना' },
    kinds: {
      overdraft: 'माइनस में: वॉलेट का उधार',
      lost: 'Lost write: पेमेंट मंज़ूर हुआ, पैसे नहीं कटे',
      declined: 'बाद में डिक्लाइन: पाने वाले का नुक़सान',
      unposted: 'अभी दर्ज नहीं',
      unacknowledged: 'दर्ज है, पर यूज़र को पता नहीं',
      late: 'देर से पहुँचा: कुछ बाक़ी नहीं',
      unanswered: 'मना या timeout',
    },
    read: 'read',
    write: 'write',
    outcomes: { ok: 'सफल', declined: 'डिक्लाइन हुआ', failed: 'मना हुआ', unknown: 'timeout हुआ' },
    before: (p) => `वॉलेट में ${rupees(p.balanceBefore)} थे।`,
    postedAt: (p) => `${formatSimTime(p.batchTime)} वाले बैच में पहुँचा।`,
    seek: 'इस पल पर जाइए',
    show: (p) => `${p.key} को मैप पर देखिए`,
    more: (p) =>
      p.moreCount === p.hiddenCount
        ? `${count(p.moreCount)} और देखिए`
        : `बाक़ी ${count(p.hiddenCount)} में से ${count(p.moreCount)} देखिए`,
    fewer: 'कम देखिए',
    unlisted: (p) => `${count(p.moreCount)} और, जो लिस्ट में नहीं हैं`,
    sum: 'कुल',
    rate: 'हर एक का माना हुआ ख़र्च, ₹ में',
    related: 'इससे जुड़े आँकड़े',
  },
};
