/** The one bar: quiet tools left, the beat's one button right. On a phone that button is the bar. */
import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/shallow';
import { anyBroken, hostsDown } from '../../../store/run/broken.ts';
import type { App } from '../../../store/state/app.ts';
import { ASHA_AMOUNT } from '../../../store/opening/opening-stages.ts';
import { isHopByHop } from '../../../store/run/watched.ts';
import type { State } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import { factor } from '../../../words/format.ts';
import { RuleIcon, ToolIcon } from '../../base/icons/icons.tsx';
import type { ToolKind } from '../../base/icons/icons.tsx';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { turnSideBySide } from '../../base/side-by-side.ts';
import { useEverySystem } from '../../base/systems.ts';
import { PageTools } from '../navigation/page-tools.tsx';
import { TrafficChoice } from './traffic.tsx';
import './bar.css';

/** The line of time on the bar's edge: the opening does without. */
const loadScrubber: Load<ComponentType> = async () => (await import('./scrubber.tsx')).Scrubber;

/** What a lecturer needs. */
const loadRoom: Load<ComponentType> = async () => (await import('../end/room-view.tsx')).RoomView;

/** What each press led to, where the opening is told hop by hop. */
const loadHops: Load<ComponentType> = async () => (await import('../caption/hop-told.tsx')).HopTold;

/** A hall bets by its talks. */
const loadBet: Load<ComponentType> = async () => (await import('./opening-bet.tsx')).OpeningBet;

export function Bar() {
  const words = useWords();
  const opening = useApp((state) => state.beat !== null);
  const room = useScreen((state) => state.room);
  const view = useLate(room ? loadRoom : null);
  const hopByHop = useApp(isHopByHop);
  const hops = useLate(hopByHop ? loadHops : null);
  return (
    <footer className="bar" aria-label={words.bar.label}>
      {opening ? <OpeningBar /> : <FreeBar />}
      {hopByHop && hops && createElement(hops)}
      {room && view && createElement(view)}
    </footer>
  );
}

export function Tool(props: {
  readonly icon: ToolKind;
  readonly label: string;
  readonly onClick: () => void;
  readonly disabled?: boolean;
  readonly className?: string;
  /** What it opens is open. */
  readonly pressed?: boolean;
}) {
  return (
    <button
      type="button"
      className={`tool ${props.className ?? ''}`}
      onClick={props.onClick}
      disabled={props.disabled}
      aria-pressed={props.pressed}
    >
      <ToolIcon kind={props.icon} />
      <span className="tool-label">{props.label}</span>
    </button>
  );
}

export function PlayTool({ className }: { readonly className?: string }) {
  const words = useWords();
  const actions = useActions();
  const playing = useApp((state) => state.playing);
  return (
    <Tool
      icon={playing ? 'pause' : 'play'}
      label={playing ? words.bar.pause : words.bar.play}
      onClick={() => actions.play(!playing)}
      {...(className === undefined ? {} : { className })}
    />
  );
}

/** What the beat's button says; null when the story goes on by itself. */
export function askedLabel(words: Messages, asked: State['asked']): string | null {
  switch (asked) {
    case 'cut':
      return words.buttons.cutForMe;
    case 'pay':
      return words.buttons.payAmount({ amount: ASHA_AMOUNT });
    case 'rule':
      return words.rules.ap.name;
    case 'repair':
      return words.buttons.repairCables;
    case 'next':
      return words.buttons.next;
    case 'doors':
    case null:
      return null;
  }
}

function OpeningBar() {
  const words = useWords();
  const actions = useActions();
  const [asked, canUndo] = useApp(useShallow((state) => [state.asked, state.canUndo]));
  const label = askedLabel(words, asked);
  // On wide screens the asked-for thing itself pulses: the phone's button and the rule's part.
  const elsewhere = asked === 'pay' || asked === 'rule';
  const over = asked === 'doors';
  const room = useScreen((state) => state.room);
  const bet = useLate(canUndo && !room ? loadBet : null);
  return (
    <>
      {!over && (
        <>
          <PlayTool className={label === null ? 'opening-play' : 'opening-play only-wide'} />
          <SpeedChip className="only-wide" />
          <Tool
            icon="undo"
            label={words.bar.undo}
            className="only-wide"
            disabled={!canUndo}
            onClick={actions.undo}
          />
        </>
      )}
      <Tool
        icon="again"
        label={words.bar.again}
        className="only-wide"
        onClick={actions.startAgain}
      />
      {!room && bet && createElement(bet)}
      {label !== null && (
        // Its own element for each thing asked: a press that began on one label ends on no other.
        <button
          key={asked}
          type="button"
          className={`button beat ${asked === 'repair' ? 'call' : ''} ${elsewhere ? 'only-phone' : ''}`}
          onClick={({ detail }) => {
            // Hurried presses on Next are counted on by the browser: they must not pay or cut.
            if (asked === 'next' || detail < 2) actions.proceed();
          }}
        >
          {asked === 'rule' && <RuleIcon mode="ap" />}
          {label}
        </button>
      )}
    </>
  );
}

/** One hand repairs all systems. */
const isBroken = (apps: readonly App[]): boolean =>
  apps.some(({ store, frame }) => {
    const { slice, scenario } = store.getState();
    return anyBroken(slice) || hostsDown(scenario, frame()?.replicas ?? []).length > 0;
  });

function FreeBar() {
  const words = useWords();
  const actions = useActions();
  const scrubber = useLate(loadScrubber);
  const room = useScreen((state) => state.room);
  const canUndo = useApp((state) => state.canUndo);
  const broken = useEverySystem(isBroken);
  const { app, system } = useShell();
  const beside = useApp((state) => state.lanes.length > 0);
  return (
    <>
      <PlayTool className="solid" />
      <SpeedChip />
      <Tool icon="undo" label={words.bar.undo} disabled={!canUndo} onClick={actions.undo} />
      <Tool
        icon="repair"
        label={words.bar.repairAll}
        disabled={!broken}
        onClick={actions.repairAll}
      />
      <Tool
        icon="beside"
        label={words.bar.beside}
        pressed={beside}
        onClick={() => turnSideBySide(app, system)}
      />
      <TrafficChoice />
      {/* Room view has no header. */}
      {room && <PageTools />}
      <RunHash />
      {scrubber && createElement(scrubber)}
    </>
  );
}

function SpeedChip({ className = '' }: { readonly className?: string }) {
  const words = useWords();
  const actions = useActions();
  const speed = useApp((state) => state.speed);
  // Where a hand is asked for, time stands: no speed would be true.
  const waiting = useApp((state) => state.asked !== null);
  const now = speed.auto && speed.factor < 1 ? words.speed.slowMotion : factor(speed.factor);
  return (
    <button
      type="button"
      className={`speed ${className}`}
      onClick={() => actions.openPanel('speed')}
    >
      <span className="sr-only">{words.speed.label} </span>
      <b>{waiting ? words.speed.waiting : now}</b>
    </button>
  );
}

/** Not shown: it tells a benchmark when a replay has reached the screen. */
function RunHash() {
  const hash = useApp((state) => (state.replaying === null ? state.slice.traceHash : ''));
  return <data className="run-hash" value={hash} hidden />;
}
