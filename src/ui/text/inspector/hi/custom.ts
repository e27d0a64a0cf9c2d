import type { InspectorMessages } from '../en/index.ts';

export const customProtocolText: InspectorMessages['custom'] = {
  state: 'Replica की स्थिति',
  timers: 'चल रहे टाइमर',
  printed: 'लॉग आउटपुट, सबसे नया पहले',
  modelCard: {
    reference: 'आपका अपना कोड, जो sandbox (QuickJS) में चलता है।',
    simulated: [
      'कोड का हर मैसेज, टाइमर और जवाब',
      'क्रैश, जिसमें node.state और टाइमर मिट जाते हैं',
      'इवेंट के मैसेज निकलने से पहले डिस्क सिंक',
    ],
    leftOut: ['कोड के चलने में लगने वाला समय'],
  },
};
