import { mumbai } from '../../src/engine/index.ts';
import { outage, pay, runOf, SECOND } from './runs.ts';

/** A run in which the last copy of a payment gives way to the hint of a payment that was already lost. */
export const LATE_HINT_LOSS = runOf({
  mode: 'ap',
  seed: 225_472,
  interventions: [
    pay(1 * SECOND, 'asha', 1),
    pay(4 * SECOND, 'ravi', 1),
    ...outage('nariman-point', 4 * SECOND, 5 * SECOND),
    { kind: 'cut', at: 6 * SECOND, fibres: ['harbour', 'sion-panvel-bridge', 'airoli'] },
    pay(6 * SECOND, 'ravi', 1),
    pay(6 * SECOND, 'asha', 1),
    { kind: 'heal', at: 10 * SECOND, fibres: mumbai.fibres.map(({ id }) => id) },
  ],
});
