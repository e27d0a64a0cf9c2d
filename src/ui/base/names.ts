import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type * as Names from '../../words/system-names.ts';
import type { ShellContext } from './context.ts';

/** Gives the catalogue the names of the system on screen. */
export function useNames(shell: ShellContext): ShellContext {
  const { app, system, words } = shell;
  const wanted = useStore(app.store, ({ beat }) => beat === null) && system !== undefined;
  const [names, setNames] = useState<typeof Names>();
  useEffect(() => {
    if (wanted) import('../../words/system-names.ts').then(setNames, app.actions.cannotOpen);
  }, [app, wanted]);
  const named = useMemo(
    () => system && names?.withNames(words, system.text, system.record.scenario),
    [names, words, system],
  );
  return named ? { ...shell, words: named } : shell;
}
