import { createElement } from 'react';
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/shallow';
import { anyBroken, hostsDown } from '../../app/run/fault-status.ts';
import type { App } from '../../app/state/app.ts';
import { ASHA_AMOUNT } from '../../features/opening/state/opening-steps.ts';
import { isHopByHop } from '../../app/run/watched.ts';
import { panelOf } from '../../app/state/panels.ts';
import type { State } from '../../app/state/state.ts';
import type { Messages } from '../../i18n/en.ts';
import { factor } from '../../i18n/format.ts';
import { ModeIcon, ToolIcon, type ToolKind } from '../../kit/icons/icons.tsx';
import { useActions, useApp, useScreen, useShell, useMessages } from '../../kit/context.ts';
import { Dropdown } from '../../kit/popup/dropdown.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { useLazy, type Load } from '../../kit/lazy.ts';
import { toggleSideBySide } from '../../kit/side-by-side.ts';
import { useEverySystem } from '../../kit/systems.ts';
import { PageTools } from '../navigation/page-tools.tsx';
import { BothPay } from '../phones/both-pay.tsx';
import { AmountFields } from '../phones/phone-buttons.tsx';
import { TrafficChoice } from './traffic.tsx';
import './bar.css';

/** The timeline scrubber is lazy-loaded because the guided intro does not show it. */
const loadScrubber: Load<ComponentType> = async () => (await import('./scrubber.tsx')).Scrubber;

const loadPresenterView: Load<ComponentType> = async () =>
  (await import('../../features/teach/presenter/presenter-view.tsx')).PresenterView;

const loadHops: Load<ComponentType> = async () =>
  (await import('../caption/hop-caption.tsx')).HopCaption;

/** Lazy-loads the questions that ask the user to predict an outcome in the guided intro. */
const loadBet: Load<ComponentType> = async () => (await import('./opening-bet.tsx')).OpeningBet;

export function Bar() {
  const words = useMessages();
  const opening = useApp((state) => state.openingStep !== null);
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const view = useLazy(isPresenterView ? loadPresenterView : null);
  const hopByHop = useApp(isHopByHop);
  const hops = useLazy(hopByHop ? loadHops : null);
  return (
    <footer className="bar" aria-label={words.bar.label}>
      {opening ? <OpeningBar /> : <FreeBar />}
      {hopByHop && hops && createElement(hops)}
      {isPresenterView && view && createElement(view)}
    </footer>
  );
}

export function Tool(props: {
  readonly icon: ToolKind;
  readonly label: string;
  readonly onClick: () => void;
  readonly disabled?: boolean;
  readonly className?: string;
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
  const words = useMessages();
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

function promptLabel(words: Messages, asked: State['asked']): string | null {
  switch (asked) {
    case 'cut':
      return words.buttons.cutForMe;
    case 'pay':
      return words.buttons.payAmount({ amount: ASHA_AMOUNT });
    case 'rule':
      return words.rules.ap.plainName;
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
  const words = useMessages();
  const actions = useActions();
  const [asked, canUndo] = useApp(useShallow((state) => [state.asked, state.canUndo]));
  const label = promptLabel(words, asked);
  // These prompts point to a control outside this bar, so the bar shows a button for them only on phones.
  const elsewhere = asked === 'pay' || asked === 'rule';
  const over = asked === 'doors';
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const bet = useLazy(canUndo && !isPresenterView ? loadBet : null);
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
      <Tool icon="again" label={words.bar.again} className="only-wide" onClick={actions.restart} />
      {!isPresenterView && bet && createElement(bet)}
      {label !== null && (
        // `key` remounts the button, so that a press begun under one prompt cannot trigger the next prompt's action.
        <button
          key={asked}
          type="button"
          className={`button beat ${asked === 'repair' ? 'call' : ''} ${elsewhere ? 'only-phone' : ''}`}
          onClick={({ detail }) => {
            // Ignore the second click of a double click, since the first may have changed this button's action.
            // Repeated clicks on Next are allowed.
            if (asked === 'next' || detail < 2) actions.proceed();
          }}
        >
          {asked === 'rule' && <ModeIcon mode="ap" />}
          {label}
        </button>
      )}
    </>
  );
}

/** True if any of the runs on screen has a fault. */
const isBroken = (apps: readonly App[]): boolean =>
  apps.some(({ store, frame }) => {
    const { summary, scenario } = store.getState();
    return anyBroken(summary) || hostsDown(scenario, frame()?.replicas ?? []).length > 0;
  });

function FreeBar() {
  const words = useMessages();
  const actions = useActions();
  const scrubber = useLazy(loadScrubber);
  const isPresenterView = useScreen((state) => state.isPresenterView);
  const isCompact = useBreakpoint('compact');
  const canUndo = useApp((state) => state.canUndo);
  const broken = useEverySystem(isBroken);
  const { app, system } = useShell();
  const beside = useApp((state) => state.comparedRuns.length > 0);
  const isFolded = isCompact || isPresenterView;
  const undo = (
    <Tool icon="undo" label={words.bar.undo} disabled={!canUndo} onClick={actions.undo} />
  );
  const others = (
    <>
      <Tool
        icon="beside"
        label={words.bar.beside}
        pressed={beside}
        onClick={() => toggleSideBySide(app, system)}
      />
      <TrafficChoice />
      <BothPay />
    </>
  );
  return (
    <>
      <PlayTool className="solid" />
      {!isFolded && <SpeedChip />}
      <div className="bar-time">{scrubber && createElement(scrubber)}</div>
      {!isFolded && undo}
      <Tool
        icon="repair"
        label={words.bar.repairAll}
        disabled={!broken}
        onClick={actions.repairAll}
      />
      {isFolded ? (
        <Dropdown
          className="bar-menu"
          placement={{ sides: ['top-end'], gap: isCompact ? 0 : 8 }}
          label={
            <>
              <ToolIcon kind="more" />
              <span className="sr-only">{words.bar.others}</span>
            </>
          }
        >
          {undo}
          {others}
          <SpeedChip />
          {isCompact && !beside && <AmountFields />}
        </Dropdown>
      ) : (
        others
      )}
      <InspectTool />
      {/* Presenter view has no header, so the header's tool buttons go here. */}
      {isPresenterView && <PageTools />}
      <RunHash />
    </>
  );
}

export function InspectTool() {
  const words = useMessages();
  const { openPanel } = useActions();
  const isOpen = useApp(({ panel }) => panel !== null && panelOf(panel) === 'inspect');
  return (
    <Tool
      icon="inspect"
      className="inspect-tool"
      label={words.bar.inspect}
      pressed={isOpen}
      onClick={() => openPanel(isOpen ? null : 'inspect')}
    />
  );
}

export function SpeedChip({ className = '' }: { readonly className?: string }) {
  const words = useMessages();
  const actions = useActions();
  const speed = useApp((state) => state.speed);
  // Time is stopped while the guided intro waits for the user, so show "waiting" instead of a speed.
  const waiting = useApp((state) => state.asked !== null);
  const now = speed.auto && speed.factor < 1 ? words.speed.slowMotion : factor(speed.factor);
  return (
    <button
      type="button"
      className={`tool speed ${className}`}
      onClick={() => actions.openPanel('speed')}
    >
      <span className="sr-only">{words.speed.label} </span>
      <b>{waiting ? words.speed.waiting : now}</b>
      <ToolIcon kind="down" />
    </button>
  );
}

/** Hidden element that lets a benchmark detect when a replay has been rendered. */
export function RunHash() {
  const hash = useApp((state) => (state.seekStatus === null ? state.summary.traceHash : ''));
  return <data className="run-hash" value={hash} hidden />;
}
