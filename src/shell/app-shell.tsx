import { createElement, useCallback, useState } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { useStore } from 'zustand';
import { Bar, FreeBar } from '../screen/bar/bar.tsx';
import { Caption } from '../screen/caption/caption.tsx';
import { DashboardPlace } from '../screen/dashboard/dashboard-place.tsx';
import { loadComparisonView } from '../features/compare/load-comparison.ts';
import { Live } from '../screen/live/live.tsx';
import { Header } from './header/header.tsx';
import { PageHost } from './page-host.tsx';
import { ModeRow } from '../screen/mode/mode.tsx';
import { MapSwitch } from '../features/playground/map-switch.tsx';
import { PanelHost } from '../screen/panels.tsx';
import { Phones } from '../screen/phones/phones.tsx';
import { Toast } from '../screen/toast/toast.tsx';
import { LanguageCorner, Top } from '../screen/top/top.tsx';
import { Trouble } from '../screen/trouble/trouble.tsx';
import { VerdictPlace } from '../screen/verdict/verdict-place.tsx';
import { useFocusedShell } from '../kit/about.ts';
import {
  Shell,
  useActions,
  useApp,
  useScreen,
  useShell,
  useMessages,
  type ShellContext,
} from '../kit/context.ts';
import { useWithSystem } from '../kit/with-system.ts';
import { useLazy, type Load } from '../kit/lazy.ts';
import { useNames } from '../kit/names.ts';
import { enabledBugs } from '../app/run/fault-status.ts';
import { OPENING_SCENARIO } from '../app/run/first-run.ts';
import { loadSystemStage } from '../features/systems/story/load-stage.ts';
import { isAsShipped } from '../engine/index.ts';
import { isModeless } from '../app/state/panels.ts';
import { AppAlerts } from './alerts.tsx';
import { EndPlace } from '../features/opening/end-place.tsx';
import { OpeningBar } from '../features/opening/opening-bar.tsx';
import { inOpening, inLesson, layoutStepOf, isRevealed } from '../app/player/guided.ts';
import './shell.css';
import './live-column.css';
import './landscape.css';

/** `map` is a prop so that the prerendered first frame can pass a static map. */
export function AppShell(props: { readonly shell: ShellContext; readonly map: ReactNode }) {
  const { map } = props;
  const shell = useNames(useFocusedShell(useWithSystem(props.shell)));
  const showsRun = useStore(shell.app.store, ({ page }) => page === null);
  return (
    <Shell value={shell}>
      {showsRun && <BugBannerSlot />}
      <Header />
      <AppAlerts />
      {showsRun && <SharedLinkSlot />}
      <MainArea map={map} hidden={!showsRun} />
      <PageHost />
      <PanelHost />
      <TermPlace />
      <Live />
    </Shell>
  );
}

const loadTerm = async (language: ShellContext['language']) =>
  (await import('../features/learn/glossary/term-dialog.tsx')).loadTermDialog(language);

/** Lazy-loads the glossary dialog when a term is clicked. */
function TermPlace() {
  const { app, screen } = useShell();
  const glossaryTerm = useScreen((state) => state.glossaryTerm);
  const fail = useCallback(() => {
    screen.setState({ glossaryTerm: null });
    app.store.setState({ notice: { key: 'notFetched', parameters: {} } });
  }, [app, screen]);
  const loaded = useLazy(glossaryTerm && loadTerm, fail);
  return glossaryTerm && loaded && <loaded.TermDialog text={loaded.text} term={glossaryTerm} />;
}

const loadBugBanner: Load<ComponentType> = async () =>
  (await import('../features/protocol-settings/bug-banner/bug-banner.tsx')).BugBanner;

/** Lazy-loads the injected-bug banner if this run has such a bug, or if a side-by-side run might. */
function BugBannerSlot() {
  const wanted = useApp(
    ({ scenario, comparedRuns }) => comparedRuns.length > 0 || enabledBugs(scenario).length > 0,
  );
  const BugBannerComponent = useLazy(
    wanted ? loadBugBanner : null,
    useActions().reportPanelLoadFailure,
  );
  return BugBannerComponent && createElement(BugBannerComponent);
}

const loadSharedLink: Load<ComponentType> = async (language) =>
  (await import('../features/share/shared-link/shared-link-banner.tsx')).loadSharedLinkBanner(
    language,
  );

function SharedLinkSlot() {
  const hasLine = useApp(
    ({ title, lock, embedded, run }) =>
      title !== null || lock !== 'none' || embedded || isAsShipped(run),
  );
  const wanted = useApp(({ sharedRun }) => Boolean(sharedRun)) || hasLine;
  const [failed, setFailed] = useState(false);
  const SharedLinkComponent = useLazy(
    wanted ? loadSharedLink : null,
    useCallback(() => setFailed(true), []),
  );
  if (wanted && SharedLinkComponent) return createElement(SharedLinkComponent);
  return hasLine && !failed && <div className="lent-awaited" />;
}

const loadPresenterView: Load<ComponentType> = async () =>
  (await import('../features/teach/presenter/presenter-view.tsx')).PresenterView;

function PresenterPlace() {
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const view = useLazy(isPresenterView ? loadPresenterView : null);
  return isPresenterView && view && createElement(view);
}

const loadScenarioLinks: Load<ComponentType> = async () =>
  (await import('../features/systems/scenario-links.tsx')).ScenarioLinks;

function ScenarioLinksPlace() {
  const wanted = useApp(({ run }) => run.scenario !== OPENING_SCENARIO);
  const Links = useLazy(wanted ? loadScenarioLinks : null);
  return wanted && Links && createElement(Links);
}

const loadLesson = () => import('../features/learn/lesson/lesson.tsx');

/** Lazy-loads the open lesson's components. `awaited` is true while they load. */
function useLesson() {
  const { reportPanelLoadFailure } = useActions();
  const learning = useApp(inLesson);
  const [failed, setFailed] = useState(false);
  const fail = useCallback(() => {
    setFailed(true);
    reportPanelLoadFailure();
  }, [reportPanelLoadFailure]);
  const loaded = useLazy(learning ? loadLesson : null, fail);
  return { lesson: learning && loaded, awaited: learning && !loaded && !failed };
}

function MainArea({ map, hidden }: { readonly map: ReactNode; readonly hidden: boolean }) {
  const words = useMessages();
  const { isPrerendering, isTextLoading, system } = useShell();
  const stepId = useApp(layoutStepOf);
  const rewinding = useApp((state) => state.rewinding);
  // While a non-modal panel covers the side column, nothing in that column may take focus.
  const covered = useApp(({ panel }) => isModeless(panel));
  const showsMode = useApp((state) => isRevealed(state, 'mode'));
  const showsVerdict = useApp((state) => isRevealed(state, 'verdict'));
  const seekStatus = useApp((state) => state.seekStatus);
  const comparing = useApp((state) => state.comparedRuns.length > 0);
  const beside = useLazy(
    comparing ? loadComparisonView : null,
    useActions().reportPanelLoadFailure,
  );
  const { lesson, awaited } = useLesson();
  const isLive = !useApp(inOpening);
  const isSystem = isLive && system !== undefined && !lesson && !awaited && !(comparing && beside);
  const loadedStory = useLazy(isSystem ? loadSystemStage : null);
  const story = isSystem && loadedStory;
  const place = (
    <div className="map">
      {map}
      {lesson ? <lesson.LessonCorner /> : <LanguageCorner />}
      <MapSwitch />
      <Trouble />
      <EndPlace />
    </div>
  );
  return (
    <main
      className="stage"
      hidden={hidden}
      data-opening={isLive ? undefined : ''}
      data-step={stepId}
      data-live={isLive ? '' : undefined}
      data-playground={isLive && !system && !lesson ? '' : undefined}
      data-awaited={awaited ? '' : undefined}
      data-rewinding={rewinding ? '' : undefined}
      data-blank={seekStatus === 'blank' || isTextLoading === true ? '' : undefined}
      data-before={seekStatus !== null && seekStatus !== 'blank' ? '' : undefined}
    >
      {comparing && beside ? (
        <beside.ComparisonView text={beside.text} />
      ) : (
        <>
          {isPrerendering !== true && place}
          {story ? (
            <story.Column />
          ) : (
            <section className="side" aria-label={words.app.column} inert={covered}>
              <Top />
              {lesson ? <lesson.Column /> : <Caption />}
              <div className={showsMode ? 'part-rule' : 'part-rule later'}>
                <ModeRow />
                {isLive && !lesson && !system && <ScenarioLinksPlace />}
              </div>
              {isLive && <DashboardPlace />}
              <Phones />
              {!isLive && (
                <div className={showsVerdict ? 'part-verdict' : 'part-verdict later'}>
                  <VerdictPlace />
                </div>
              )}
            </section>
          )}
        </>
      )}
      {!hidden && <Toast />}
      {lesson ? (
        <lesson.LessonBar />
      ) : (
        <Bar>
          {story ? <story.BarControls /> : isLive ? <FreeBar /> : <OpeningBar />}
          <PresenterPlace />
        </Bar>
      )}
      {/* The prerendered maps come last in the HTML, so that on a slow connection the text appears first. */}
      {isPrerendering === true && place}
    </main>
  );
}
