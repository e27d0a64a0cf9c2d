/**
 * A figure shows a simulated run or a lesson, at a size that fits between two paragraphs. Figures
 * appear in the essay, and can be embedded in other sites. Each has a picture, a one-sentence
 * caption, a few controls, and verdicts on consistency and availability.
 *
 * `Figure` parses and validates the figure's address. It then creates a `FigureRun`, which holds a
 * separate instance of the app's store. The figure renders the app's ordinary components with that
 * store.
 */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAX_FIGURE_BUTTONS, parseFigureQuery } from '../../app/routes/figure-address.ts';
import type { FigureOptions } from '../../app/routes/figure-address.ts';
import { createDialTableLoader } from '../lesson/dial-tables.ts';
import { FigureRun, parseFigureFragment } from './run/figure-run.ts';
import { hasTraffic } from '../../app/run/traffic.ts';
import type { FigurePorts } from './run/figure-app.ts';
import type { FigureContent } from './run/figure-run.ts';
import { trackViewportVisibility } from '../../app/frames.ts';
import { dialForStep } from '../lesson/lesson-dials.ts';
import { showsDiagram } from '../lesson/lesson-steps.ts';
import type { Language } from '../../ui/text/load.ts';
import { ShellProvider, useApp, useShell } from '../../ui/kit/context.ts';
import type { ShellContext } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import { createScreen } from '../../ui/kit/screen.ts';
import { mapOverlaysModule } from '../../ui/live/map/components/lazy-parts.tsx';
import { lessonTextOf } from '../lesson/views/lesson-text.ts';
import { lessonTextLoaderFor } from './lesson-text.ts';
import { useRewordedShell } from '../../ui/live/systems/about.ts';
import { useShellWithSystem } from '../../ui/live/systems/with-system.ts';
import { ErrorBoundary } from '../../ui/kit/guard.tsx';
import { FigureRunControls, FigureStepControls } from './controls.tsx';
import { DialFigure } from './dial/dial-figure.tsx';
import { loadDialTexts } from './dial/host.ts';
import type { DialServices } from './dial/host.ts';
import { figureRunCaption, figureStepCaption } from './line.ts';
import { OpenInAppLink } from './open-link.tsx';
import { FigurePicture } from './picture.tsx';
import { RetryButton } from './retry-button.tsx';
import type { FigureMessages } from './text/en.ts';
import { FigureVerdicts } from './verdicts.tsx';
import { ANNOUNCED_PROPS, NOT_ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './figure.css';

/** The texts and services that all figures in a document share. */
export interface FigureServices extends DialServices {
  readonly language: Language;
  readonly ports: FigurePorts;
}

export async function loadFigureServices(
  language: Language,
  ports: FigurePorts,
  siteUrl: string,
): Promise<FigureServices> {
  const [texts] = await Promise.all([loadDialTexts(language), mapOverlaysModule.load()]);
  return { ...texts, language, ports, siteUrl, tables: createDialTableLoader() };
}

interface FigureProps {
  readonly host: FigureServices;
  /** The URL query and fragment that define the figure, as in `?figure=map#1.…`. */
  readonly address: string;
}

export function Figure({ host, address }: FigureProps) {
  const [query = '', fragment = ''] = address.split('#');
  const options = useMemo(() => parseFigureQuery(query), [query]);
  const content = useMemo(() => parseFigureFragment(fragment), [fragment]);
  const [attempt, setAttempt] = useState(0);
  const { problems } = host.text;
  const open = <OpenInAppLink host={host} fragment={fragment} />;
  if (typeof content === 'string') return <Problem open={open}>{problems[content]}</Problem>;
  if ('kind' in options)
    return (
      <Problem open={open}>
        {options.kind === 'unknown'
          ? problems.unknown(options)
          : problems.tooMany({ most: MAX_FIGURE_BUTTONS })}
      </Problem>
    );
  const crashed = (
    <Problem
      open={
        <>
          <RetryButton words={host.words} onRetry={() => setAttempt(attempt + 1)} />
          {open}
        </>
      }
    >
      {problems.crashed}
    </Problem>
  );
  return (
    <ErrorBoundary key={`${attempt} ${address}`} fallback={crashed}>
      <Running host={host} options={options} content={content} crashed={crashed} />
    </ErrorBoundary>
  );
}

function Problem(props: { readonly open: ReactNode; readonly children: string }) {
  return (
    <div className="run-figure" data-problem>
      <p role="alert">{props.children}</p>
      {props.open}
    </div>
  );
}

interface RunningProps extends Omit<FigureProps, 'address'> {
  readonly options: FigureOptions;
  readonly content: FigureContent;
  /** What to show instead of the figure if its simulation fails. */
  readonly crashed: ReactNode;
}

function Running({ host, options, content, crashed }: RunningProps) {
  const box = useRef<HTMLDivElement>(null);
  const [screen] = useState(createScreen);
  const [figure] = useState(() => new FigureRun(content, host.ports));
  useEffect(() => {
    figure.start();
    const stopFollowing = trackViewportVisibility(figure.app.store, box.current!);
    return () => {
      stopFollowing();
      figure.stop();
    };
  }, [figure]);
  const { words, language } = host;
  const plain = useMemo<ShellContext>(
    () => ({ app: figure.app, words, language, screen, isFigure: true }),
    [figure, words, language, screen],
  );
  const shell = useRewordedShell(useShellWithSystem(plain));
  return (
    <div className="run-figure" ref={box}>
      <ShellProvider value={shell}>
        <Content
          host={host}
          options={options}
          figure={figure}
          fragment={content.fragment}
          crashed={crashed}
        />
      </ShellProvider>
    </div>
  );
}

/** Returns the figure's caption, or null until both the run and its texts have loaded. */
function useCaption(figure: FigureRun, text: FigureMessages, stepIndex: number): string | null {
  const { words, language, system, isTextLoading } = useShell();
  const learn = useLazy(figure.lesson && lessonTextLoaderFor(figure.lesson));
  const result = useStore(figure.results, ({ steps }) => steps[stepIndex]);
  return useApp((state) => {
    const { guided, scenario, summary, title, run } = state;
    if (!figure.app.frame() || isTextLoading) return null;
    if (!guided) {
      const isAsShared = run === figure.link.run && summary.time === figure.link.playhead;
      return (isAsShared && title) || figureRunCaption({ words, system }, text, state);
    }
    const step = figure.lesson!.steps[stepIndex]!;
    const isDone = guided.phase === 'done';
    return (
      learn &&
      figureStepCaption({ words, language, text: learn }, figure, step, {
        scenario,
        isDone,
        result,
      })
    );
  });
}

function Content(props: {
  readonly host: FigureServices;
  readonly options: FigureOptions;
  readonly figure: FigureRun;
  readonly fragment: string;
  readonly crashed: ReactNode;
}) {
  const { host, options, figure } = props;
  const { text } = host;
  const { actions } = figure.app;
  const hasCrashed = useApp(
    ({ fatalError, notice }) => fatalError !== null || FAILURE_NOTICES.includes(notice?.key),
  );
  const unknownClientControl = useApp(({ scenario }) =>
    options.controls.find(
      (control) => 'client' in control && !scenario.clients.some(({ id }) => id === control.client),
    ),
  );
  const isBusy = useApp(hasTraffic);
  const position = useApp(({ guided }) => guided?.index);
  // Remember the most recent lesson step, because it decides which kind of picture is shown. If the
  // reader changes the run, the lesson stops and has no current step, but the kind of picture
  // should stay the same.
  const [stepIndex, setStepIndex] = useState(figure.link.lesson?.step ?? 0);
  const current = figure.stepIndexes[position ?? -1];
  if (current !== undefined && current !== stepIndex) setStepIndex(current);
  const line = useCaption(figure, text, stepIndex);
  const isDiagram =
    options.view === 'sequence' ||
    (options.view !== 'map' && figure.lesson !== null && showsDiagram(figure.lesson, stepIndex));
  const comparesRuns = options.view !== 'map' && figure.lesson?.steps[stepIndex]?.figure?.runs;
  const open = (
    <OpenInAppLink host={host} fragment={props.fragment} latest={() => actions.link({}).fragment} />
  );
  if (hasCrashed) return props.crashed;
  if (line === null) return null;
  if (unknownClientControl && 'client' in unknownClientControl)
    return (
      <Problem open={open}>{text.problems.unknown({ text: unknownClientControl.client })}</Problem>
    );
  const dial = options.view !== 'map' && figure.lesson && dialForStep(figure.lesson, stepIndex);
  // Leave out the verdicts in two cases. A diagram or a dial (a figure with a slider) already shows
  // verdicts of its own. A comparison has two runs, which one verdict cannot describe.
  const hasVerdicts = !isDiagram && !comparesRuns && !dial;
  return (
    <>
      {dial ? (
        <DialFigure key={dial} host={host} id={dial} />
      ) : (
        <>
          <div className="run-figure-picture">
            <FigurePicture figure={figure} view={options.view} stepIndex={stepIndex} text={text} />
          </div>
          <p className="run-figure-line" {...(isBusy ? NOT_ANNOUNCED_PROPS : ANNOUNCED_PROPS)}>
            {line}
          </p>
        </>
      )}
      {hasVerdicts && isBusy && <LazyTrafficMeters hasTimeLine={figure.lesson === null} />}
      <div className="run-figure-foot">
        <div className="run-figure-controls">
          {figure.stepIndexes.length > 0 ? (
            <FigureStepControls figure={figure} text={text} />
          ) : (
            <FigureRunControls figure={figure} text={text} controls={options.controls} />
          )}
        </div>
        {hasVerdicts && !isBusy && <FigureVerdicts text={text} />}
        <Credit lesson={figure.lesson} />
        {!dial && open}
      </div>
    </>
  );
}

const loadTrafficFigures = () => import('./traffic-figures.tsx');

/**
 * Loads and renders the traffic meters. They are loaded lazily, because most figures have no
 * background traffic.
 */
function LazyTrafficMeters({ hasTimeLine }: { readonly hasTimeLine: boolean }) {
  const loaded = useLazy(loadTrafficFigures);
  return (
    <div className="run-figure-meters">
      {loaded && <loaded.FigureTrafficMeters hasTimeLine={hasTimeLine} />}
    </div>
  );
}

/** Credits the paper or book on which the lesson is based, if there is one. */
function Credit({ lesson }: Pick<FigureRun, 'lesson'>) {
  const { words, language } = useShell();
  const text = useLazy(lesson && lessonTextLoaderFor(lesson));
  const credit = lesson && text && lessonTextOf({ words, language, text }, lesson, 'credit');
  return (
    credit && (
      <small className="run-figure-credit" title={credit}>
        {credit}
      </small>
    )
  );
}

/**
 * If the app cannot show a run, it falls back to a different run and shows one of these notices. In
 * a figure, the reader could mistake the fallback for the run that the author embedded. So a figure
 * shows an error instead.
 */
const FAILURE_NOTICES: readonly (string | undefined)[] = [
  'runFailed',
  'runFailedFresh',
  'notFetched',
];
