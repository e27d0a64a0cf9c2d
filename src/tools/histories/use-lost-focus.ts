import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { isFocusLost } from '../../ui/kit/focus.ts';

/**
 * Returns a ref for an element that takes the keyboard focus when nothing else has it, as after the
 * focused control was removed. This happens only if `wanted` is true.
 */
export function useFocusIfLost<Place extends HTMLElement>(wanted = true): RefObject<Place | null> {
  const place = useRef<Place>(null);
  useEffect(() => {
    const isLost = isFocusLost() || document.activeElement!.matches('dialog, .judge-file');
    if (wanted && isLost) place.current?.focus();
  }, [wanted]);
  return place;
}
