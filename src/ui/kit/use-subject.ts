import { useEffect } from 'react';
import { useShell } from './context.ts';

/**
 * Sets the title of the content on screen, and whether that content is part of the course, while
 * the component is mounted.
 */
export function useScreenSubject(subject: string | null, isOnCourse = false): void {
  const { screen } = useShell();
  useEffect(() => {
    if (subject === null) return undefined;
    screen.setState({ subject, isOnCourse });
    return () => screen.setState({ subject: null, isOnCourse: false });
  }, [screen, subject, isOnCourse]);
}
