import { useEffect, useId, useRef } from 'react';
import { isModeless } from '../../app/state/panels.ts';
import { isSameRun } from '../../engine/index.ts';
import type { ShortRun } from '../../engine/internal.ts';
import { loadShortRunMessages } from '../../i18n/short-run/load.ts';
import { ToolButton } from '../../kit/buttons.tsx';
import { useApp, useMessages } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { useLazy } from '../../kit/lazy.ts';
import type { Load } from '../../kit/lazy.ts';
import { linkTerms } from '../../kit/terms.tsx';
import { ANNOUNCED } from '../../kit/announced.ts';
import './banner.css';

export interface ShortRunText {
  readonly title: string;
  /** What the run shows. */
  readonly answer: string;
  /** What happens in it. */
  readonly story?: string | undefined;
}

export function ShortRunBanner(props: {
  readonly shortRun: ShortRun;
  readonly loadText: Load<ShortRunText>;
  readonly onAgain: () => void;
  readonly onClose: () => void;
}) {
  const { buttons } = useMessages();
  const messages = useLazy(loadShortRunMessages);
  const text = useLazy(props.loadText);
  const titleId = useId();
  const banner = useRef<HTMLElement>(null);
  const phase = useApp(({ run, pauseAt, isSeeking }) => {
    if (!isSeeking && !isSameRun(run, props.shortRun.run)) return 'changed';
    return pauseAt === null ? 'yours' : 'playing';
  });
  const isCovered = useApp(({ panel }) => isModeless(panel));
  const isReady = messages !== null && text !== null;
  // The control that opened the run has gone with its page or sheet.
  useEffect(() => {
    if (isReady) banner.current?.focus({ preventScroll: true });
  }, [isReady]);
  if (!isReady) return null;
  const close = (): void => {
    props.onClose();
    document.querySelector<HTMLElement>('.bar button')?.focus({ preventScroll: true });
  };
  return (
    <aside
      ref={banner}
      className="short-run"
      aria-labelledby={titleId}
      tabIndex={-1}
      data-phase={phase}
      data-covered={isCovered ? '' : undefined}
      data-compared={props.shortRun.beside ? '' : undefined}
    >
      <h2 id={titleId}>{text.title}</h2>
      <p className="short-run-answer" {...ANNOUNCED}>
        {linkTerms(text.answer)}
      </p>
      <p className="short-run-story" {...ANNOUNCED}>
        {phase === 'changed' ? messages.changed : text.story}{' '}
        {phase === 'yours' && <span className="only-wide">{messages.yours}</span>}
      </p>
      <div className="short-run-tools">
        <ToolButton aria-label={messages.again} title={messages.again} onClick={props.onAgain}>
          <ToolIcon kind="again" />
        </ToolButton>
        <ToolButton aria-label={buttons.close} onClick={close}>
          <ToolIcon kind="close" />
        </ToolButton>
      </div>
    </aside>
  );
}
