import { useEffect } from 'react';
import { useShell } from './context.ts';

/** Puts the current system's or lesson's name, which is lazy-loaded, in the document title. */
export function useSubject(subject: string | null): void {
  const { screen } = useShell();
  useEffect(() => {
    if (subject === null) return undefined;
    screen.setState({ subject });
    return () => screen.setState({ subject: null });
  }, [screen, subject]);
}
