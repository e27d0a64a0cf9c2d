import { rupees } from '../../../ui/text/format.ts';
import type { PaymentStepsText } from './en.ts';

export const hi: PaymentStepsText = {
  headline: {
    onItsWay: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट रास्ते में है।`,
    held: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट ${p.have} replica पर है।`,
    committed: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट commit हो गया।`,
    acknowledged: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट काफ़ी replica पर है।`,
    declined: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट नामंज़ूर हो गया।`,
    toldDeclined: (p) => `${p.clientName} को जवाब मिला: पेमेंट नामंज़ूर।`,
    paid: (p) => `${p.clientName} को जवाब मिला: पेमेंट हो गया।`,
    notPaid: (p) => `${p.clientName} को जवाब मिला: पेमेंट नहीं हुआ।`,
    unknown: (p) => `${p.clientName} को नहीं पता कि पेमेंट हुआ या नहीं।`,
  },
  line: {
    alone: 'Entry अभी किसी follower के पास नहीं है।',
    minority: 'यह majority नहीं है: leader क्रैश हुआ, तो फ़ैसला election करेगा।',
    majority: 'Majority हो गई, पर leader को अभी पता नहीं।',
    committed: (p) => `Entry majority के पास है, इसलिए बचेगी। ${p.clientName} को अभी पता नहीं।`,
    waiting: 'Coordinator अभी replica की पुष्टि का इंतज़ार कर रहा है।',
    acknowledged: (p) => `Coordinator जवाब भेज चुका है। ${p.clientName} को अभी पता नहीं।`,
    declined: 'बैलेंस कम है, इसलिए पैसे नहीं कटे।',
    spread: (p) => `यह ${p.total} में से ${p.have} replica पर है।`,
  },
  unanswered: {
    paid: (p) => `जवाब नहीं मिला, पर ${p.clientName} के ${rupees(p.amount)} कट गए।`,
    dropped: (p) => `${p.clientName} के ${rupees(p.amount)} नहीं कटे।`,
    open: (p) => `${p.clientName} के ${rupees(p.amount)} का फ़ैसला बाक़ी है।`,
    why: {
      committed: (p) =>
        `${p.host} ने commit कर दिया, पर जवाब समय पर नहीं पहुँचा। Commit हुई entry हर election में बचती है।`,
      inherited: (p) => `Entry ${p.host} के पास थी। उसने election जीता और entry commit कर दी।`,
      spread: 'Timeout होने पर write rollback नहीं होता। यह write हर चालू replica तक पहुँच गया।',
      declined: 'रिक्वेस्ट timeout हुई। Entry commit हुई, पर बैलेंस कम था, इसलिए पेमेंट नहीं हुआ।',
      'never-stored': 'रिक्वेस्ट timeout हुई, और किसी replica ने उसे दर्ज नहीं किया।',
      outvoted: (p) =>
        `जवाब नहीं आया। Entry ${p.names} के पास थी; ${p.host} उसके बिना election जीता, इसलिए वह commit नहीं होगी।`,
      overwritten: (p) => `जवाब नहीं आया। Write ${p.names} के पास था, पर एक नए write ने उसे मिटा दिया।`,
      inLog: (p) =>
        `जवाब नहीं आया। Entry ${p.names} के पास है; कोई leader commit करे, तभी वह गिनी जाएगी।`,
      held: (p) =>
        `जवाब नहीं आया। Write ${p.names} के पास है और rollback नहीं होगा: या तो फैलेगा, या मिट जाएगा।`,
    },
  },
  paused: 'समय रुका है: कुछ तोड़कर देखिए।',
  stopsLabel: 'पेमेंट के पड़ाव',
  stops: {
    leader: 'Leader के पास',
    first: 'एक के पास',
    second: 'दो के पास',
    committed: 'Commit हुआ',
    acknowledged: 'Quorum पूरा',
    declined: 'नामंज़ूर',
    timedOut: 'Timeout हुआ',
    toldUnknown: 'जवाब: पता नहीं',
    told: (p) => `${p.clientName} को जवाब`,
  },
  gridLabel: 'किस replica को क्या पता है',
  replica: 'Replica',
  knows: {
    nothing: 'अभी नहीं पहुँचा',
    held: 'मिला, commit बाक़ी',
    unaware: 'commit हुआ, इसे पता नहीं',
    declined: 'नामंज़ूरी का पता है',
    stored: 'मिल गया',
    committed: 'commit का पता है',
  },
  roles: { leader: 'leader', coordinator: 'coordinator', down: 'बंद' },
  crashLeader: 'Leader क्रैश कीजिए, मैसेज भी खोएँ',
  crashCoordinator: 'Coordinator क्रैश कीजिए, मैसेज भी खोएँ',
  next: 'अगला पड़ाव',
  playOn: 'आगे चलाइए',
};
