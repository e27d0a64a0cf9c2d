import { useEffect } from 'react';
import { useShell } from './context.ts';

export function useSubject(subject: string | null): void {
  const { screen } = useShell();
  useEffect(() => {
    if (subject === null) return undefined;
    screen.setState({ subject });
    return () => screen.setState({ subject: null });
  }, [screen, subject]);
}
