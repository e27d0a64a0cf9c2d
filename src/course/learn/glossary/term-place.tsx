import { useCallback } from 'react';
import { useScreen, useShell } from '../../../ui/kit/context.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';

const loadTerm = async (language: ShellContext['language']) =>
  (await import('./term-dialog.tsx')).loadTermDialog(language);

/** Lazy-loads the glossary dialog when a term is clicked. */
export function LazyTermDialog() {
  const { app, screen } = useShell();
  const glossaryTerm = useScreen((state) => state.glossaryTerm);
  const fail = useCallback(() => {
    screen.setState({ glossaryTerm: null });
    app.store.setState({ notice: { key: 'notFetched', parameters: {} } });
  }, [app, screen]);
  const loaded = useLazy(glossaryTerm && loadTerm, fail);
  return glossaryTerm && loaded && <loaded.TermDialog text={loaded.text} term={glossaryTerm} />;
}
