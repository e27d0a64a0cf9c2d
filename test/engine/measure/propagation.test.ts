import { expect, test } from 'vitest';
import { packOperationId } from '../../../src/engine/internal.ts';
import type { Flight } from '../../../src/engine/kernel/ports.ts';
import { PropagationTracker } from '../../../src/engine/measure/propagation.ts';

test('the delivery records of replication messages survive a round trip through their packed numeric form', () => {
  const version = packOperationId(3, 1);
  const ended = [
    {
      messageId: 10,
      from: 0,
      to: 1,
      sentAt: 5,
      at: 70,
      status: 'beaten',
      supersededBy: packOperationId(199, 1400),
    },
    { messageId: 11, from: 0, to: 2, sentAt: 5, at: 71, status: 'arrived', supersededBy: null },
    { messageId: 12, from: 0, to: 3, sentAt: 6, at: 72, status: 'beaten', supersededBy: 0 },
    { messageId: 20, from: 30, to: 4, sentAt: 6, at: 3e9, status: 'arrived', supersededBy: null },
    {
      messageId: 21,
      from: 30,
      to: 0,
      sentAt: 6,
      at: 74,
      status: 'beaten',
      supersededBy: packOperationId(0, 0),
    },
  ];
  const flightOf = ({ messageId: id, from, to, sentAt, at: dueAt }: (typeof ended)[number]) =>
    ({ id, from, to, sentAt, dueAt, carries: [version] }) as unknown as Flight;
  const carriage = new PropagationTracker();
  for (const one of ended) carriage.sent(flightOf(one));
  for (const one of ended)
    carriage.arrived(flightOf(one), version, one.at, one.supersededBy ?? version);
  expect(carriage.carriersOf(version)).toMatchObject(ended);
});
