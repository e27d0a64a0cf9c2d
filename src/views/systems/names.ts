import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { OPENING_SCENARIO } from '../../app/run/first-run.ts';
import type * as Names from './system-names.ts';
import type { ShellContext } from '../../kit/context.ts';

export function useNames(shell: ShellContext): ShellContext {
  const { app, system, words } = shell;
  // Load display names, so that the UI never shows raw ids. The opening's scenario does not need them.
  const wanted = useStore(app.store, ({ scenario }) => scenario.name !== OPENING_SCENARIO);
  const [names, setNames] = useState<typeof Names>();
  useEffect(() => {
    if (wanted) import('./system-names.ts').then(setNames, app.actions.reportPanelLoadFailure);
  }, [app, wanted]);
  const named = useMemo(
    () => system && names?.withNames(words, system.text, system.record.scenario),
    [names, words, system],
  );
  return named ? { ...shell, words: named } : shell;
}
