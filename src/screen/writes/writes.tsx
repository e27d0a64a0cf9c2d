import { currentMode, isTuned, isVoted } from '../../app/run/main-service.ts';
import type { Mechanism } from '../../engine/internal.ts';
import { useApp } from '../../kit/context.ts';
import { LazyMechanism } from '../../views/mechanism/lazy-mechanism.tsx';

const BY_WRITE: Mechanism = { view: 'log', by: 'write' };
const FORK: Mechanism = { view: 'values' };

/** The writes of every replica. Under AP without traffic there are too few for a grid, and the fork says more. */
export function Writes() {
  const isFork = useApp((state) => {
    const mode = currentMode(state);
    return (
      !isVoted(mode) && !isTuned(mode) && !state.scenario.clients.some(({ workload }) => workload)
    );
  });
  return <LazyMechanism mechanism={isFork ? FORK : BY_WRITE} />;
}
