import { expect, test } from 'vitest';
import { createSimulation } from '../../../src/library.ts';
import { RunLog } from '../../../src/engine/diagram/run-log.ts';
import { captureFrame } from '../../../src/worker/run/picture.ts';
import { ms, pay, runOf } from '../../engine/runs.ts';

const FIBRE = 'coast-road';
/** A run in which client Asha pays at Nariman Point while the link to Worli has 100% packet loss. */
const run = runOf({
  mode: 'ap',
  interventions: [
    { kind: 'set', at: ms(2000), path: `fibres.${FIBRE}.loss`, value: 1 },
    pay(ms(2001), 'asha', 100),
    { kind: 'set', at: ms(2050), path: `fibres.${FIBRE}.loss`, value: 0 },
  ],
});

test('a lost message is marked where it was lost and reappears only when retransmitted', () => {
  const log = new RunLog();
  const simulation = createSimulation(run, { observers: () => [log] });
  log.begin(simulation);
  const fibre = simulation.scenario.fibres.findIndex(({ id }) => id === FIBRE);
  simulation.runUntil(ms(2100));
  const [paid] = simulation.manualOperations;
  const lost = simulation.flights(ms(100)).find(({ kind, death, serves }) => {
    return kind === 'copy' && serves === paid!.id && death?.why === 'resent';
  })!;
  expect(lost.death).toMatchObject({ fibre });
  const { from, to } = lost;
  const isSame = (one: { from: number; to: number; serves: number }): boolean =>
    one.from === from && one.to === to && one.serves === paid!.id;
  expect(captureFrame(simulation).flights.filter(isSame)).toMatchObject([
    { id: lost.id, isDropped: true, fibre, positionPerMille: lost.death!.where },
  ]);
  const again = simulation.flights(0).find(isSame)!;
  expect(again.sentAt).toBeGreaterThan(ms(2100));
  // A heartbeat can trigger the retransmission early, so advance in small steps until it is sent.
  while (again.sentAt >= simulation.now) simulation.runUntil(simulation.now + ms(1));
  const leaves = again.sentAt;
  const flying = captureFrame(simulation).flights.filter(
    (flight) => isSame(flight) && !flight.isDropped,
  );
  expect(flying).toMatchObject([{ id: again.id, fibre }]);

  const events = simulation.chronicle.filter(
    ({ event }) => event.kind === 'died' && event.why === 'resent',
  );
  expect(events.length).toBeGreaterThan(0);

  simulation.runUntil(ms(3000));
  const fates = [...log.loggedMessages]
    .filter(({ flight }) => isSame(flight) && flight.kind === 'copy')
    .map(({ flight }) => [flight.sentAt, flight.status])
    .toSorted((a, b) => a[0] - b[0]);
  const first = lost.sentAt;
  expect(fates).toEqual([
    [first, 'died'],
    [leaves, 'delivered'],
  ]);
});
