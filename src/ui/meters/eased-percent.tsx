import { useLayoutEffect, useRef } from 'react';
import { useApp } from '../kit/context.ts';
import { sharePercentText } from '../wording/figures.ts';

const EASE_MS = 450;

/**
 * Renders a percentage that counts up or down to its new value. React renders the final value, and
 * the animation temporarily overwrites that text with intermediate values. While the run is paused
 * there is no animation, so a screenshot always shows the exact value.
 */
export function EasedPercent({ share }: { readonly share: number | null }) {
  const digits = useRef<HTMLSpanElement>(null);
  const shownPercent = useRef<number | null>(null);
  const isAnimated = useApp(({ playing, reducedMotion }) => playing && !reducedMotion);
  const text = share === null ? '–' : sharePercentText(share).replace('\u00a0%', '');
  useLayoutEffect(() => {
    const node = digits.current!.firstChild!;
    const show = (value: string): void => {
      if (node.nodeValue !== value) node.nodeValue = value;
    };
    const from = shownPercent.current;
    const to = Number(text);
    show(text);
    if (Number.isNaN(to)) return undefined;
    if (!isAnimated || from === null || Math.abs(to - from) <= 1) {
      shownPercent.current = to;
      return undefined;
    }
    const startedAt = performance.now();
    let frame = 0;
    const step = (): void => {
      const progress = Math.min(1, (performance.now() - startedAt) / EASE_MS);
      shownPercent.current = to + (from - to) * (1 - progress) ** 3;
      show(progress < 1 ? String(Math.round(shownPercent.current)) : text);
      if (progress < 1) frame = requestAnimationFrame(step);
    };
    step();
    return () => cancelAnimationFrame(frame);
  }, [text, isAnimated]);
  return (
    <>
      <span ref={digits} translate="no">
        {text}
      </span>
      {share !== null && <small>{'\u00a0%'}</small>}
    </>
  );
}
