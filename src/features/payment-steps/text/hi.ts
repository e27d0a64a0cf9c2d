import { rupees } from '../../../i18n/format.ts';
import type { StepsText } from './en.ts';

export const hi: StepsText = {
  headline: {
    onItsWay: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट रास्ते में है।`,
    held: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट ${p.have} replica पर है।`,
    committed: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट commit हो गया।`,
    acknowledged: (p) => `${p.clientName} का ${rupees(p.amount)} का पेमेंट काफ़ी replica पर है।`,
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
    spread: (p) => `यह ${p.total} में से ${p.have} replica पर है।`,
  },
  paused: 'समय रुका है: कुछ तोड़कर देखिए।',
  stopsLabel: 'पेमेंट के पड़ाव',
  stops: {
    leader: 'Leader के पास',
    first: 'एक के पास',
    second: 'दो के पास',
    committed: 'Commit हुआ',
    acknowledged: 'Quorum पूरा',
    told: (p) => `${p.clientName} को जवाब`,
  },
  gridLabel: 'किस replica को क्या पता है',
  replica: 'Replica',
  knows: {
    nothing: 'अभी नहीं पहुँचा',
    held: 'मिला, commit बाक़ी',
    unaware: 'मिला, commit का पता नहीं',
    stored: 'मिल गया',
    committed: 'commit का पता है',
  },
  roles: { leader: 'leader', coordinator: 'coordinator', down: 'बंद' },
  crashLeader: 'Leader क्रैश कीजिए, मैसेज भी खोएँ',
  crashCoordinator: 'Coordinator क्रैश कीजिए, मैसेज भी खोएँ',
  next: 'अगला पड़ाव',
  playOn: 'आगे चलाइए',
};
