/** The page: map left, one column right, one bar below; on a phone the same parts, top to bottom. */
import { createElement, useCallback, useEffect, useState } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { useShallow } from 'zustand/shallow';
import { Bar } from '../page/bar/bar.tsx';
import { Caption } from '../page/caption/caption.tsx';
import { DashboardPlace } from '../page/dashboard/dashboard-place.tsx';
import { loadLanes } from '../page/lanes/load-lanes.ts';
import { Live } from '../page/live/live.tsx';
import { Header } from '../page/navigation/header.tsx';
import { ModeRow } from '../page/mode/mode.tsx';
import { MapSwitch } from '../page/navigation/map-switch.tsx';
import { Panels } from '../page/panels.tsx';
import { Phones } from '../page/phones/phones.tsx';
import { Toast } from '../page/toast/toast.tsx';
import { Corner, Top } from '../page/top/top.tsx';
import { Trouble } from '../page/trouble/trouble.tsx';
import { VerdictPlace } from '../page/verdict/verdict-place.tsx';
import { useAbout } from '../base/about.ts';
import { Shell, useActions, useApp, useScreen, useShell, useWords } from '../base/context.ts';
import type { ShellContext } from '../base/context.ts';
import { useWithSystem } from '../base/with-system.ts';
import { useLate } from '../base/late.ts';
import { useNames } from '../base/names.ts';
import { TrailPlace } from '../page/trail/trail-place.tsx';
import type { Load } from '../base/late.ts';
import { mistakesIn } from '../../store/run/broken.ts';
import { OPENING_SCENARIO } from '../../store/run/first-run.ts';
import { lookedAt } from '../../store/run/looked.ts';
import { isAsShipped } from '../../store/run/main-service.ts';
import { isModeless } from '../../store/state/panels.ts';
import type { Beat, State } from '../../store/state/state.ts';
import './shell.css';
import './live-column.css';
import './on-its-side.css';

/** `map` is handed in, so that the first frame can put a still one in its place. */
export function AppShell(props: { readonly shell: ShellContext; readonly map: ReactNode }) {
  const { map } = props;
  const shell = useNames(useAbout(useWithSystem(props.shell)));
  return (
    <Shell value={shell}>
      <StripedPlace />
      <Header />
      <LentPlace />
      <Stage map={map} />
      <Panels />
      <TermPlace />
      <Live />
    </Shell>
  );
}

const loadTerm = async (language: ShellContext['language']) =>
  (await import('../panels/glossary/term-dialog.tsx')).withWords(language);

/** Only once a term is pressed. If its entry cannot be fetched, an open panel stays. */
function TermPlace() {
  const { app, screen } = useShell();
  const term = useScreen((state) => state.term);
  const fail = useCallback(() => {
    screen.setState({ term: null });
    app.store.setState({ notice: { key: 'notFetched', parameters: {} } });
  }, [app, screen]);
  const loaded = useLate(term && loadTerm, fail);
  return term && loaded && <loaded.TermDialog says={loaded.says} term={term} />;
}

const loadStriped: Load<ComponentType> = async () =>
  (await import('../page/striped/striped.tsx')).Striped;

/** Only once a system is broken on purpose; those beside this one say it there. */
function StripedPlace() {
  const wanted = useApp(
    ({ scenario, lanes }) => lanes.length > 0 || mistakesIn(scenario).length > 0,
  );
  const Striped = useLate(wanted ? loadStriped : null, useActions().cannotOpen);
  return Striped && createElement(Striped);
}

const loadLent: Load<ComponentType> = async (language) =>
  (await import('../page/lent/share-lent.tsx')).withWords(language);

/** Only above what somebody shared, or what runs with others' defaults: nobody else fetches it. */
function LentPlace() {
  const hasLine = useApp(
    ({ title, lock, embedded, run }) =>
      title !== null || lock !== 'none' || embedded || isAsShipped(run),
  );
  const wanted = useApp(({ sent }) => Boolean(sent)) || hasLine;
  const [failed, setFailed] = useState(false);
  const Lent = useLate(
    wanted ? loadLent : null,
    useCallback(() => setFailed(true), []),
  );
  if (wanted && Lent) return createElement(Lent);
  return hasLine && !failed && <div className="lent-awaited" />;
}

const loadEnd: Load<ComponentType> = async () => (await import('../page/end/end-card.tsx')).EndCard;

/** Fetched once the network is to be repaired, which takes a while. Without it the page is for hands. */
function EndPlace() {
  const actions = useActions();
  const beat = useApp((state) => state.beat);
  const [isMissing, setMissing] = useState(false);
  const near = beat === 'repair' || beat === 'settled' || beat === 'end';
  const EndCard = useLate(
    near ? loadEnd : null,
    useCallback(() => setMissing(true), []),
  );
  const isStuck = isMissing && !EndCard && beat === 'end';
  useEffect(() => {
    if (isStuck) actions.skipOpening();
  }, [isStuck, actions]);
  return EndCard && createElement(EndCard);
}

const loadPlate: Load<ComponentType> = async () => (await import('../page/system/story.tsx')).Story;

/** Only over another map than the opening's: the others know what can be tried with them. */
function SystemPlace() {
  const wanted = useApp(({ beat, run }) => beat === null && run.scenario !== OPENING_SCENARIO);
  const Plate = useLate(wanted ? loadPlate : null);
  return <div className="system-place">{wanted && Plate && createElement(Plate)}</div>;
}

const loadScoreboard: Load<ComponentType> = async () =>
  (await import('../page/scoreboard/scoreboard.tsx')).Scoreboard;

/** A lesson has figures of its own. */
function ScoreboardPlace() {
  const { system } = useShell();
  const wanted = useApp(
    ({ lesson, scenario }) => lesson === null && Boolean(system ?? lookedAt(scenario).audit),
  );
  const Scoreboard = useLate(wanted ? loadScoreboard : null);
  return wanted && Scoreboard && createElement(Scoreboard);
}

const loadLesson = () => import('../page/lesson/lesson.tsx');

/** The open lesson's parts of the page; `awaited` while they are being fetched. */
function useLesson() {
  const { cannotOpen } = useActions();
  const learning = useApp((state) => state.lesson !== null);
  const [failed, setFailed] = useState(false);
  const fail = useCallback(() => {
    setFailed(true);
    cannotOpen();
  }, [cannotOpen]);
  const loaded = useLate(learning ? loadLesson : null, fail);
  return { lesson: learning && loaded, awaited: learning && !loaded && !failed };
}

const BEFORE_VERDICT: readonly (Beat | null)[] = ['hello', 'agree', 'cut', 'parted', 'ask'];
const BEFORE_RULE: readonly (Beat | null)[] = [...BEFORE_VERDICT, 'refused'];

/** Each part comes when the story has come to it: the verdict with Ravi's answer. */
function hasCome({ beat, facts }: State): { readonly rule: boolean; readonly verdict: boolean } {
  const answered = beat !== 'refused' || (facts?.ravi?.outcome ?? null) !== null;
  return {
    rule: !BEFORE_RULE.includes(beat),
    verdict: !BEFORE_VERDICT.includes(beat) && answered,
  };
}

function Stage({ map }: { readonly map: ReactNode }) {
  const words = useWords();
  const { still, wordless } = useShell();
  const beat = useApp((state) => state.beat);
  const rewinding = useApp((state) => state.rewinding);
  // A modeless panel covers the column but not the page: nothing under it may take the focus.
  const covered = useApp(({ panel }) => isModeless(panel));
  const come = useApp(useShallow(hasCome));
  const replaying = useApp((state) => state.replaying);
  const comparing = useApp((state) => state.lanes.length > 0);
  const beside = useLate(comparing ? loadLanes : null, useActions().cannotOpen);
  const { lesson, awaited } = useLesson();
  const isLive = beat === null;
  const place = (
    <div className="map">
      {map}
      {lesson ? <lesson.Corner /> : <Corner />}
      <MapSwitch />
      <SystemPlace />
      <TrailPlace overMap />
      <ScoreboardPlace />
      <Trouble />
      <EndPlace />
    </div>
  );
  return (
    <main
      className="stage"
      data-opening={beat === null ? undefined : ''}
      data-beat={beat ?? 'free'}
      data-live={isLive ? '' : undefined}
      data-awaited={awaited ? '' : undefined}
      data-rewinding={rewinding ? '' : undefined}
      data-blank={replaying === 'blank' || wordless === true ? '' : undefined}
      data-before={replaying !== null && replaying !== 'blank' ? '' : undefined}
    >
      {comparing && beside ? (
        <beside.Lanes says={beside.says} />
      ) : (
        <>
          {still !== true && place}
          <section className="side" aria-label={words.app.column} inert={covered}>
            <Top />
            {lesson ? <lesson.Column /> : <Caption />}
            <div className={come.rule ? 'part-rule' : 'part-rule later'}>
              <ModeRow />
            </div>
            {isLive && <DashboardPlace />}
            <Phones />
            {!isLive && (
              <div className={come.verdict ? 'part-verdict' : 'part-verdict later'}>
                <VerdictPlace />
              </div>
            )}
          </section>
        </>
      )}
      <Toast />
      {lesson ? <lesson.Bar /> : <Bar />}
      {/* Over a slow line the still's four maps come last: the words are there, and nothing moves. */}
      {still === true && place}
    </main>
  );
}
