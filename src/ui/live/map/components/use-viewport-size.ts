import type { RefObject } from 'react';
import { flushSync } from 'react-dom';
import type { ViewportSize } from '../render/layout.ts';
import { useMeasured } from '../../../kit/use-measured.ts';

/**
 * Returns the browser's default font size relative to 16 px, regardless of the page's own font
 * size.
 */
export const fontScaleOf = (element: HTMLElement): number => {
  const probe = element.querySelector('.map-probe');
  return probe ? Number.parseFloat(getComputedStyle(probe).fontSize) / 16 || 1 : 1;
};

function measure(element: HTMLElement): ViewportSize | null {
  const width = Math.round(element.clientWidth);
  const height = Math.round(element.clientHeight);
  return width < 1 || height < 1 ? null : { width, height, fontScale: fontScaleOf(element) };
}

/**
 * Laying out a map is slow, and compared maps are resized together. Each gets a task of its own,
 * because React would otherwise render them all in one.
 */
const inOwnTask = (update: () => void): void => void setTimeout(() => flushSync(update));

export const useViewportSize = (
  ref: RefObject<HTMLElement | null>,
  initial: ViewportSize,
): ViewportSize => useMeasured(ref, measure, initial, inOwnTask);
