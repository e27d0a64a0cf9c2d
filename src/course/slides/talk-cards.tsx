/**
 * Captures the opening and closing slides of a classroom talk. On screen, these two slides are
 * dialogs outside the root element. Only the root element is captured, so they are rendered into it
 * temporarily.
 */
import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { ShellProvider } from '../../ui/kit/context.ts';
import { TalkIntro, TalkSummary } from '../lesson/views/definitions.tsx';
import { loadLessonText } from '../lesson/views/text/load.ts';
import { captureSlide } from './capture.ts';
import type { CaptureContext, Slide } from './capture.ts';

async function captureCard(
  capture: CaptureContext,
  pageNumber: number,
  title: string,
  content: ReactNode,
): Promise<Slide> {
  const host = Object.assign(document.createElement('div'), { className: 'slide-card' });
  capture.layout.root.prepend(host);
  const root = createRoot(host);
  try {
    flushSync(() =>
      root.render(
        <ShellProvider value={capture.shell}>
          <h2>{title}</h2>
          {content}
        </ShellProvider>,
      ),
    );
    return await captureSlide(capture, pageNumber);
  } finally {
    root.unmount();
    host.remove();
  }
}

/**
 * Returns the slides of a talk: an opening slide, then `steps`, then a closing slide. The opening
 * slide is page 1, so `steps` must be numbered from 2.
 */
export async function withTalkIntroAndSummary(
  capture: CaptureContext,
  minutes: number,
  steps: readonly Slide[],
): Promise<Slide[]> {
  const { words, language } = capture.shell;
  const text = await loadLessonText(language);
  const textContext = { words, language, text };
  const summary = <TalkSummary textContext={textContext} minutes={minutes} />;
  return [
    await captureCard(capture, 1, text.hall.intro, <TalkIntro textContext={textContext} />),
    ...steps,
    await captureCard(capture, steps.length + 2, text.card.theorem, summary),
  ];
}
