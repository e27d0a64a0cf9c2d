import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { isFocusLost } from '../../ui/kit/focus.ts';

/**
 * Returns a ref whose element takes the focus, if `wanted` is true and the focus has been lost,
 * such as when the focused control was removed.
 */
export function useFocusIfLost<Place extends HTMLElement>(wanted = true): RefObject<Place | null> {
  const place = useRef<Place>(null);
  useEffect(() => {
    const isLost = isFocusLost() || document.activeElement!.matches('dialog, .judge-file');
    if (wanted && isLost) place.current?.focus();
  }, [wanted]);
  return place;
}
