/**
 * Exports the screen as a picture, or the playing script as a deck of slides. A modal dialog covers
 * the page during the capture, and the page is restored afterwards.
 */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { exactSeconds } from '../../ui/text/format.ts';
import type { ShellContext } from '../../ui/kit/context.ts';
import { saveFile } from '../../ui/kit/save-file.ts';
import { captureSlide } from './capture.ts';
import type { CaptureContext } from './capture.ts';
import { captureDeck } from './deck.ts';
import { renderSlideToPng } from './png.ts';
import { SlideLayout } from './slide-layout.ts';
import { SlidesDialog } from './slides-dialog.tsx';
import type { SlidesStatus } from './slides-dialog.tsx';
import { loadSlidesMessages } from './text/load.ts';
import { nextFrame } from './wait.ts';
import '../teach/presenter/presenter.css';
import '../teach/presenter/presenter-column.css';
import './slide-layout.css';
import './lesson-slide.css';

export type SlideFormat = 'png' | 'svg' | 'print';

let isWorking = false;

async function savePicture(capture: CaptureContext, format: SlideFormat): Promise<void> {
  const slide = await captureSlide(capture);
  const { scenario, summary, page } = capture.shell.app.store.getState();
  const name = page ?? `${scenario.name}-at-${exactSeconds(summary.time)}s`;
  saveFile(
    `${name}.${format}`,
    format === 'png'
      ? await renderSlideToPng(slide, capture.signal)
      : new Blob([slide.svg], { type: 'image/svg+xml' }),
  );
}

/**
 * Saves the screen as a PNG or SVG file, or with 'print' shows a printable deck. `startScript`
 * starts the lesson or demo to print, if it is not playing yet.
 */
export async function makeSlides(
  shell: ShellContext,
  format: SlideFormat,
  startScript?: () => void,
): Promise<void> {
  const text = await loadSlidesMessages(shell.language);
  if (isWorking) return;
  isWorking = true;
  const { store, actions } = shell.app;
  const { page, playing } = store.getState();
  const { mapView, isPresenterView } = shell.screen.getState();
  const isOfPage = document.querySelector('[data-slide=page]') !== null;
  const opener = document.activeElement;
  const cancellation = new AbortController();
  const { signal } = cancellation;
  const host = document.body.appendChild(document.createElement('div'));
  host.className = 'slides-host';
  const root = createRoot(host);
  const close = (): void => {
    cancellation.abort();
    // If the capture is still running, keep the dialog open until the page has been restored.
    if (isWorking) return;
    root.unmount();
    host.remove();
    if (opener instanceof HTMLElement) opener.focus();
  };
  const show = (status: SlidesStatus): void => {
    if (!signal.aborted)
      flushSync(() => root.render(<SlidesDialog text={text} status={status} onClose={close} />));
  };
  const layout = new SlideLayout();
  const capture = { shell, layout, signal };
  // Keep playback paused, although steps try to start it. Otherwise a slide's content would depend
  // on the speed of the device.
  const pause = (): void => {
    if (store.getState().playing) store.setState({ playing: false });
  };
  const stopPausing = store.subscribe(pause);
  let result: SlidesStatus | null = null;
  try {
    show({ kind: 'working' });
    pause();
    // Let the browser paint the dialog first, because the capture blocks the main thread.
    await nextFrame().then(nextFrame);
    // Close whatever would disturb the capture: the Share panel pauses the player, and an app page
    // such as Teach hides the run. Keep such a page open if it is the slide's subject (`isOfPage`).
    if (isOfPage) actions.openPanel(page);
    else if (page !== null || format === 'print') actions.openPanel(null);
    startScript?.();
    // Use presenter view's large type only for built-in lessons, which are designed for it. A
    // recorded demo may show content that would not fit.
    const source = store.getState().guided?.step.lessonPlace?.source;
    const isProjected = format === 'print' && typeof source === 'string';
    layout.enter(isProjected);
    if (isProjected) shell.screen.setState({ isPresenterView: true });
    if (format === 'print') {
      const slides = await captureDeck(capture, (share) => show({ kind: 'working', share }));
      result = { kind: 'deck', slides };
    } else await savePicture(capture, format);
  } catch {
    result = { kind: 'failed' };
  }
  isWorking = false;
  layout.leave();
  stopPausing();
  shell.screen.setState({ mapView, isPresenterView });
  if (page !== null) actions.openPanel(page);
  if (format !== 'print') store.setState({ playing });
  if (result && !signal.aborted) show(result);
  else close();
}
