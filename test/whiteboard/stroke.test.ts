import { expect, test } from 'vitest';
import { interpretStroke } from '../../src/whiteboard/stroke.ts';
import { createBoardViewTask } from '../../src/whiteboard/model/viewer.ts';

// The lanes are Asha, Worli, BKC, Vashi, Ravi and Meera. Asha's write waits to go from Worli to the other replicas.
const view = createBoardViewTask()({ source: 'opening' })[0]!;
const deliveryTo = (replica: string) => ({
  action: { kind: 'deliver', message: { between: ['worli', replica] } },
});

test.each([
  ['along a gap cuts there', 2.5, 2.4, { action: { kind: 'cut', side: ['asha', 'worli', 'bkc'] } }],
  [
    'from a client to a replica asks it',
    0.1,
    0.9,
    { choice: { client: 'asha', replica: 'worli' } },
  ],
  ['from a sender to a receiver delivers the message', 1, 3, deliveryTo('vashi')],
  ['from a waiting message to its receiver delivers it', 1.5, 2, deliveryTo('bkc')],
])('a slanted stroke %s', (_, from, to, meaning) => {
  expect(interpretStroke(view, { from, to, alongPx: 100 })).toMatchObject(meaning);
});

test.each([
  ['along a lane', 4, 4.1, 100],
  ['between replicas with nothing to deliver', 3, 1, 100],
  ['between clients', 4, 5, 100],
  ['that is short', 2.5, 2.5, 20],
  ['outside the lanes', -0.4, -0.4, 100],
])('a stroke %s means nothing', (_, from, to, alongPx) => {
  expect(interpretStroke(view, { from, to, alongPx })).toBeNull();
});
