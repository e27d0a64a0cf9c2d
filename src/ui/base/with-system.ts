import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { OPENING_SCENARIO } from '../../store/run/first-run.ts';
import type { ShellContext } from './context.ts';

/** Adds the system of the run on screen to the context, once it has loaded. */
export function useWithSystem(shell: ShellContext): ShellContext {
  const { app, language } = shell;
  const name = useStore(app.store, ({ scenario }) => scenario.name);
  const [system, setSystem] = useState<ShellContext['system']>();
  useEffect(() => {
    if (name === OPENING_SCENARIO) return undefined;
    let wanted = true;
    void import('./load-system.ts')
      .then(({ loadSystem }) => loadSystem(name, language))
      .then((loaded) => wanted && setSystem(loaded), app.actions.cannotOpen);
    return () => {
      wanted = false;
    };
  }, [app, name, language]);
  return system?.record.scenario.name === name ? { ...shell, system } : shell;
}
