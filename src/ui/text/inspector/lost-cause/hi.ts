import type { lostWriteCauseText as english } from './en.ts';

export const lostWriteCauseText: typeof english = {
  'concurrent-lww': 'Last write wins (LWW): पुराने timestamp वाला write हटा दिया जाता है।',
  skew: 'Clock skew: जिस write की घड़ी आगे थी, वह जीत गया।',
  'mode-switch': 'Mode तब बदला गया जब replica का डेटा अलग-अलग था।',
  crash: 'यह सिर्फ़ एक replica के पास था, और वह क्रैश हो गया।',
  rollback: 'यह log की जिस branch पर था, उसकी जगह दूसरी branch ने ले ली, इसलिए इसका rollback हो गया।',
};
