import { count, plural } from '../../../i18n/format.ts';

export const en = {
  crowd: {
    lead: 'Replicas take time to handle a message. Choose heavy traffic to fill their queues.',
    work: 'Service time per message',
    noTime: 'No time',
    workFor: (p: { millis: string }) => `${p.millis} ms`,
    workMeans:
      'When messages come faster than a replica handles them, they wait in its queue of 32. A request that finds the queue full is refused at once: that is overload.',
    soFar: 'So far',
    overload: (p: { n: number; total: number }) =>
      `${count(p.n)} of ${plural(p.total, 'request', 'requests')} refused for overload.`,
    waiting: (p: { place: string; n: number }) =>
      `The longest queue is at ${p.place}: ${plural(p.n, 'message', 'messages')}.`,
    noQueue: 'All queues are empty.',
    show: 'Show the refused ones',
  },
};

export type CityMessages = typeof en;
