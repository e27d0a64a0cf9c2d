/** Store for the space-time diagram. It has its own worker, so a slow diagram does not slow the run. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { playedInterventions } from '../../../../engine/internal.ts';
import type {
  FoundViolation,
  MessageClass,
  Micros,
  OperationId,
  Run,
  Scenario,
} from '../../../../engine/internal.ts';
import { mainService } from '../../../../worker/shared/groups.ts';
import { focusOf, focusOptions } from '../../../../worker/shared/focus.ts';
import { openDiagramWorker } from '../../../../worker/space-time/client.ts';
import type { OpenDiagramWorker, DiagramChannel } from '../../../../worker/space-time/client.ts';
import type {
  DiagramSelection,
  FromDiagramWorker,
  DiagramFilter,
  Diagram,
} from '../../../../worker/space-time/messages.ts';
import { REACH } from '../../../../worker/space-time/time.ts';
import type { App } from '../../../../app/state/app.ts';
import { hasSameScenario } from '../../../../app/compare/sync-run.ts';
import type { State } from '../../../../app/state/state.ts';
import { perApp } from '../../../../app/state/per-app.ts';

export type * from '../../../../worker/space-time/messages.ts';

/** The user's diagram settings, which persist while the panel is closed. */
export interface DiagramSettings {
  /** Length of simulated time shown, not counting idle stretches. */
  readonly visibleDuration: Micros;
  /** End time of the diagram, or null to follow the playhead. */
  readonly endTime: Micros | null;
  readonly messageClasses: readonly MessageClass[];
  readonly onlyEndpoint: number | null;
  readonly onlyOperation: OperationId;
  readonly hidesRepeats: boolean;
  readonly selection: DiagramSelection | null;
  /** Clients that get a lifeline in addition to the default ones. */
  readonly extraClients: readonly number[];
}

export interface DiagramStoreState extends DiagramSettings {
  readonly diagram: Diagram | null;
  /** How far the worker has simulated towards the requested diagram; null when done. */
  readonly simulatedUntil: Micros | null;
  readonly failed: boolean;
}

export interface DiagramStore {
  readonly store: StoreApi<DiagramStoreState>;
  readonly open: () => () => void;
  readonly set: (settings: Partial<DiagramSettings>) => void;
}

/** Message classes shown by default: all except heartbeats, which would clutter the diagram. */
const KINDS: readonly MessageClass[] = ['request', 'copy', 'answer', 'vote', 'repair'];
/** The diagram's default time span, enough for a few payments of about 100 ms each. */
const SPAN: Micros = 400_000;
export const SPAN_MIN: Micros = 50_000;
export const SPAN_MAX: Micros = 12_800_000;
/** Maximum number of lifelines (replicas and clients), so that names are legible on a projector. */
const MOST_LINES = 15;
const LEAST_PEOPLE = 4;

const FRESH: DiagramSettings = {
  visibleDuration: SPAN,
  endTime: null,
  messageClasses: KINDS,
  onlyEndpoint: null,
  onlyOperation: 0,
  hidesRepeats: true,
  selection: null,
  extraClients: [],
};

/** The clients that get a row in the space-time diagram: all of them if they fit, otherwise those the user controls. */
export function diagramClients(scenario: Scenario): readonly number[] {
  const { clients } = scenario;
  const most = Math.max(LEAST_PEOPLE, MOST_LINES - mainService(scenario).hosts.length);
  const focused = focusOptions(scenario).length > 1 ? focusOf(scenario).service : null;
  const all = clients
    .map((client, index) => ({ index, phone: client.workload === undefined, of: client.service }))
    .filter(({ of }) => focused === null || of === focused);
  const phones = all.filter(({ phone }) => phone);
  const shown = all.length <= most ? all : phones.length > 0 ? phones : all;
  return shown.slice(0, most).map(({ index }) => index);
}

type Shown = Pick<State, 'playhead' | 'playedUntil'>;
type Now = Shown & Pick<State, 'run' | 'scenario' | 'summary'>;

/** The latest time that the diagram may show, which is the furthest point played so far. */
export const shownUntil = ({ playhead, playedUntil }: Shown): Micros =>
  Math.max(playhead, playedUntil);

/** How far the diagram extends past the last activity, so that the activity's effects are visible. */
const LINGERS: Micros = 1_000_000;

/**
 * If the run has been idle for a while, returns a time just after its last activity, at which to end the diagram.
 * Otherwise returns null.
 */
export function lastScene({ playhead, run, scenario, summary }: Now): Micros | null {
  const asked = summary.operations.at(-1);
  if (asked?.outcome === null) return null;
  const interventions = playedInterventions(scenario, run).map(({ at }) => at);
  const last = [...interventions, asked?.finishedAt ?? 0]
    .filter((at) => at <= playhead)
    .reduce((latest, at) => Math.max(latest, at), 0);
  return playhead - last > REACH / 2 ? last + LINGERS : null;
}

/** The time at which the space-time diagram ends. Seeking to a time already in the diagram does not change it. */
function endOf({ endTime, diagram }: DiagramStoreState, now: Now): Micros {
  const { playhead } = now;
  const last = shownUntil(now);
  if (endTime !== null) return Math.min(endTime, last);
  const from = diagram?.stretches[0]?.from ?? Infinity;
  const before = diagram?.filter.until ?? 0;
  if (from <= playhead && playhead <= before && before <= last) return before;
  return lastScene(now) ?? playhead;
}

const MOST_DEATHS = 3;
/**
 * Timeout after which a silent worker counts as hung. It is long because a worker sends nothing while it builds a
 * diagram.
 */
const SILENCE_MS = 10_000;
/** The pause between diagram requests grows with the last diagram's build time, up to this limit. */
const REST_MAX_MS = 800;

class DiagramRequester {
  private readonly app: App;
  private readonly store: StoreApi<DiagramStoreState>;
  private readonly openChannel: OpenDiagramWorker;
  private readonly wallMs: () => number;
  /** The channel to the diagram's worker. Null at first and after a crash; the next request then starts a new worker. */
  private channel: DiagramChannel | null = null;
  private crashCount = 0;
  private run: Run | null = null;
  /** True if the settings changed while a request was in flight, so another request must follow at once. */
  private hasNewSettings = false;
  private pendingRequestJson: string | null = null;
  private answeredRequestJson: string | null = null;
  private requestedAtMs = 0;
  private throttledUntilMs = 0;
  private throttleTimer: ReturnType<typeof setTimeout> | undefined;
  private watchdogTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    app: App,
    store: StoreApi<DiagramStoreState>,
    openChannel: OpenDiagramWorker,
    wallMs: () => number,
  ) {
    this.app = app;
    this.store = store;
    this.openChannel = openChannel;
    this.wallMs = wallMs;
  }

  close(): void {
    clearTimeout(this.throttleTimer);
    clearTimeout(this.watchdogTimer);
    this.channel?.close();
    this.channel = null;
  }

  private connect(): DiagramChannel {
    const line = this.openChannel(
      (message) => {
        if (this.channel === line) this.onMessage(message);
      },
      () => {
        if (this.channel === line) this.restartWorker();
      },
    );
    return line;
  }

  private restartWorker(): void {
    clearTimeout(this.watchdogTimer);
    this.crashCount += 1;
    this.channel?.close();
    this.channel = this.run = this.pendingRequestJson = this.answeredRequestJson = null;
    if (this.crashCount > MOST_DEATHS) this.store.setState({ failed: true, simulatedUntil: null });
    else this.requestDiagram();
  }

  private armWatchdog(): void {
    clearTimeout(this.watchdogTimer);
    this.watchdogTimer = setTimeout(() => this.restartWorker(), SILENCE_MS);
  }

  /**
   * Refreshes the diagram as the run advances. To spare the CPU, waits twice as long as the last refresh took, up to
   * `REST_MAX_MS`.
   */
  refreshThrottled(): void {
    if (this.pendingRequestJson !== null || this.throttleTimer !== undefined) return;
    const wait = this.throttledUntilMs - this.wallMs();
    if (wait <= 0) this.requestDiagram();
    else this.throttleTimer = setTimeout(() => this.requestDiagram(), wait);
  }

  requestDiagram(): void {
    clearTimeout(this.throttleTimer);
    this.throttleTimer = undefined;
    this.hasNewSettings = this.pendingRequestJson !== null;
    if (this.hasNewSettings || this.crashCount > MOST_DEATHS) return;
    this.channel ??= this.connect();
    const state = this.app.store.getState();
    const diagramState = this.store.getState();
    const {
      visibleDuration,
      messageClasses,
      onlyEndpoint,
      onlyOperation,
      hidesRepeats,
      selection: selectedItem,
    } = diagramState;
    const until = endOf(diagramState, state);
    const clientIndices = [
      ...new Set([...diagramClients(state.scenario), ...diagramState.extraClients]),
    ];
    const { service, key } = focusOf(state.scenario);
    const isOneOfSeveral = focusOptions(state.scenario).length > 1;
    const filter: DiagramFilter = {
      until,
      visibleDuration,
      clientIndices,
      messageClasses,
      onlyEndpoint,
      onlyOperation,
      hidesRepeats,
      selectedItem,
      ...(isOneOfSeveral && { focus: { service, key } }),
    };
    const question = JSON.stringify(filter);
    if (state.run !== this.run) {
      this.run = state.run;
      this.channel.ask({ kind: 'run', run: state.run });
    } else if (question === this.answeredRequestJson) return;
    this.pendingRequestJson = question;
    this.requestedAtMs = this.wallMs();
    this.channel.ask({ kind: 'build', filter });
    this.armWatchdog();
  }

  private onMessage(message: FromDiagramWorker): void {
    if (message.kind === 'reached') {
      this.armWatchdog();
      this.store.setState({ simulatedUntil: message.time });
      return;
    }
    if (message.kind === 'written') return;
    clearTimeout(this.watchdogTimer);
    this.answeredRequestJson = this.pendingRequestJson;
    this.pendingRequestJson = null;
    const now = this.wallMs();
    this.throttledUntilMs = now + Math.min(REST_MAX_MS, 2 * (now - this.requestedAtMs));
    if (message.kind === 'failed') this.store.setState({ failed: true, simulatedUntil: null });
    else this.store.setState({ diagram: message.diagram, simulatedUntil: null, failed: false });
    if (this.hasNewSettings) this.requestDiagram();
    else this.refreshThrottled();
  }
}

function createDiagramStore(
  app: App,
  openChannel = openDiagramWorker,
  wallMs = (): number => performance.now(),
): DiagramStore {
  const store = createStore<DiagramStoreState>(() => ({
    ...FRESH,
    diagram: null,
    simulatedUntil: null,
    failed: false,
  }));
  let requester: DiagramRequester | null = null;
  return {
    store,
    open: () => {
      const mine = new DiagramRequester(app, store, openChannel, wallMs);
      requester = mine;
      const leave = app.store.subscribe((now, before) => {
        const isSame = now.scenario.shown === before.scenario.shown;
        if (!hasSameScenario(now.run, before.run) || !isSame) {
          // The scenario or the displayed key changed, so the old selection is invalid.
          store.setState({ ...FRESH, diagram: null });
        }
        if (now.playhead !== before.playhead || now.run !== before.run || !isSame)
          mine.refreshThrottled();
      });
      mine.requestDiagram();
      return () => {
        leave();
        mine.close();
        if (requester === mine) requester = null;
        store.setState({ diagram: null, simulatedUntil: null, failed: false });
      };
    },
    set: (settings) => {
      store.setState(settings);
      requester?.requestDiagram();
    },
  };
}

/** How much simulated time the diagram shows after a violation, so that its effects are included. */
const AFTERWARDS: Micros = 100_000;

/** Makes the diagram show the operations that prove `violation`. Pass null to follow the playhead again. */
export function focusDiagramOn(app: App, violation: FoundViolation | null): void {
  const { set } = diagramStoreOf(app);
  if (!violation) {
    set({ endTime: null, extraClients: [] });
    return;
  }
  const { blame, operations, time } = violation;
  const involved = app.store
    .getState()
    .summary.operations.filter(({ id }) => operations.includes(id));
  const extraClients = [...new Set(involved.map(({ client }) => client))];
  set({ selection: { kind: 'operation', id: blame }, endTime: time + AFTERWARDS, extraClients });
}

export const diagramStoreOf = perApp(createDiagramStore);
