import type { RunObserver } from '../../../../engine/kernel/ports.ts';
import { walletPaymentAmount } from '../../../../engine/reading/debits.ts';
import { createSimulation } from '../../../../engine/run/create.ts';
import type { Run } from '../../../../engine/scenario/types.ts';
import type { Simulation } from '../../../../engine/simulation/simulation.ts';
import type { ObservedRun } from '../short-forms.ts';

/** Returns the payments that users made by hand on the displayed key. */
export const manualPaymentsIn = ({ history, key }: ObservedRun) =>
  history.filter(
    (operation) => operation.op.key === key && operation.byHand && walletPaymentAmount(operation),
  );

/**
 * Creates a new simulation of the observed run at time 0, optionally with `changes` applied. A
 * figure uses this when the run's final state is not enough.
 */
export const freshSimulationOf = (
  { simulation, interventions }: ObservedRun,
  changes: Partial<Run> = {},
  observer?: RunObserver,
): Simulation =>
  createSimulation(
    { ...simulation.run, interventions: [...interventions], ...changes },
    { observers: () => (observer ? [observer] : []) },
  );
