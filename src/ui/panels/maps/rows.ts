import type { PanelMenuRows } from '../panel-types.ts';

export const rows = {
  crowd: {
    place: 'change',
    free: true,
    label: {
      en: {
        title: 'Service time and overload',
        means: 'Slow replicas, queues and refused requests',
      },
      'hi-Latn': {
        title: 'Service time aur overload',
        means: 'Dheeme replicas, queues aur mana hui requests',
      },
      hi: { title: 'Service time और overload', means: 'धीमे replica, queue और मना हुई रिक्वेस्ट' },
    },
  },
} satisfies PanelMenuRows;
