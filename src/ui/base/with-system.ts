import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Run } from '../../engine/index.ts';
import { isSameRunPart } from '../../engine/internal.ts';
import { OPENING_SCENARIO } from '../../store/run/first-run.ts';
import type { ShellContext } from './context.ts';

/** Adds the system of the run on screen to the context, once it has loaded. */
export function useWithSystem(shell: ShellContext): ShellContext {
  const { app, language } = shell;
  const now = useStore(app.store, ({ run }) => run.scenario);
  // The worker sends a run's own scenario as a new object with every intervention.
  const [scenario, setScenario] = useState(now);
  if (!isSameRunPart(now, scenario)) setScenario(now);
  const [loaded, setLoaded] = useState<{ of: Run['scenario']; system: ShellContext['system'] }>();
  useEffect(() => {
    if (typeof scenario === 'string' ? scenario === OPENING_SCENARIO : !scenario.system)
      return undefined;
    let wanted = true;
    void import('./load-system.ts')
      .then(({ loadSystem }) => loadSystem(scenario, language))
      .then((system) => wanted && setLoaded({ of: scenario, system }), app.actions.cannotOpen);
    return () => {
      wanted = false;
    };
  }, [app, scenario, language]);
  return loaded?.system && isSameRunPart(loaded.of, now)
    ? { ...shell, system: loaded.system }
    : shell;
}
