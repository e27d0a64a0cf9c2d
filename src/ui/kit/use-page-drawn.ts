import { useLayoutEffect } from 'react';
import { useShell } from './context.ts';

/** Reports that a page has rendered its content. Until then, the app shows a loading indicator. */
export function useReportPageDrawn(isDrawn = true): void {
  const { screen } = useShell();
  useLayoutEffect(() => {
    if (!isDrawn) return undefined;
    screen.setState({ isPageDrawn: true });
    return () => screen.setState({ isPageDrawn: false });
  }, [screen, isDrawn]);
}
