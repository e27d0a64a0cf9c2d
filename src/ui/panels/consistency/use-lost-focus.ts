import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/** Focuses the element if `wanted` and the focus was lost. Does nothing if the user has moved it elsewhere. */
export function useLostFocus<Place extends HTMLElement>(wanted = true): RefObject<Place | null> {
  const place = useRef<Place>(null);
  useEffect(() => {
    const { activeElement } = document;
    const isLost = !activeElement || activeElement.matches('body, dialog, .judge-file');
    if (wanted && isLost) place.current?.focus();
  }, [wanted]);
  return place;
}
