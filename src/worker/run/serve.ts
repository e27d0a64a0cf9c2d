/**
 * The engine worker's message handling, independent of the Worker API. It simulates in time slices between
 * messages; the entry point supplies the clock and the transport.
 */
import type { Run, Simulation } from '../../engine/index.ts';
import { FeedSender } from '../shared/feed-delta.ts';
import type {
  InterventionResult,
  RunQueryResult,
  FromWorker,
  RunId,
  RunCheckpoint,
  ToWorker,
} from '../shared/messages.ts';
import { measureMetrics } from '../shared/metrics.ts';
import type { Metrics } from '../shared/metrics.ts';
import { RunHost } from './run-host.ts';
import { SliceSender } from '../shared/slice-delta.ts';
import type { QueryRunner } from './queries.ts';

export interface ServePorts {
  readonly createSimulation: (run: Run) => Simulation;
  readonly wallMs: () => number;
  readonly post: (message: FromWorker, transfer: ArrayBuffer[]) => void;
  /** Schedules a callback to run after pending messages have been handled. */
  readonly later: (work: () => void) => void;
  /** Lazy-loads the class that answers queries and calls back with it, or with null if loading fails. */
  readonly studies: (then: (kind: typeof QueryRunner | null) => void) => void;
}

/** Wall time for one slice of simulating ahead. */
const SLICE_MS = 8;
/** Wall time spent catching up to a requested frame before replying. */
const FRAME_MS = 8;
/** Interval between metrics updates during a long seek. Shorter seeks send none, or the charts would flicker. */
const PROGRESS_MS = 125;

/** Per-run state of what was last sent to the page, so that only deltas are sent. */
interface Senders {
  readonly slices: SliceSender;
  readonly feed: FeedSender;
  /** Answers the timeline's queries. Created when the first query arrives. */
  scholar?: QueryRunner;
  /** Wall time at which a long seek began or last sent metrics. Undefined if none is in progress. */
  progressMs?: number | undefined;
}

function progressOf(host: RunHost, senders: Senders, nowMs: number): { metrics?: Metrics } {
  senders.progressMs ??= nowMs;
  if (nowMs - senders.progressMs < PROGRESS_MS) return {};
  senders.progressMs = nowMs;
  return { metrics: measureMetrics(host.ahead, host.focusedScenario) };
}

function answerFrame(
  { post, wallMs }: ServePorts,
  host: RunHost,
  senders: Senders | undefined,
  { runId, time, sought, spare }: ToWorker & { type: 'frame' },
): void {
  const reached = sought ? host.approach(time, FRAME_MS) : time;
  const { cost } = host;
  if (reached < time) {
    const progress = senders && progressOf(host, senders, wallMs());
    post({ type: 'reached', runId, time: reached, cost, ...progress }, []);
    return;
  }
  if (senders) senders.progressMs = undefined;
  const frame = host.frame(time, FRAME_MS, spare ?? undefined);
  const transfer = frame.block.buffer instanceof ArrayBuffer ? [frame.block.buffer] : [];
  const slice = (frame.slice && senders?.slices.pack(frame.slice, host.checkpoint.run)) ?? null;
  const feed = (frame.feed && senders?.feed.pack(frame.feed)) ?? null;
  post({ type: 'frame', runId, ...frame, slice, feed, cost }, transfer);
}

type ChangeRequest = Extract<ToWorker, { readonly question: number }>;

function applyChange(host: RunHost, request: ChangeRequest): InterventionResult {
  if (request.type === 'intervene') return host.intervene(request.time, ...request.interventions);
  if (request.type === 'adopt') return host.adopt(request.time, request.interventions);
  if (request.type === 'repair-all') return host.repairAll(request.time);
  return host[request.type](request.time);
}

function startQuery(
  ports: ServePorts,
  host: RunHost,
  senders: Senders | undefined,
  { runId, study }: ToWorker & { type: 'study' },
  keepWorking: () => void,
): void {
  ports.studies((Kind) => {
    const tell = (found: RunQueryResult): void => ports.post({ type: 'found', runId, found }, []);
    if (Kind && senders) {
      senders.scholar ??= new Kind(host, ports, tell);
      senders.scholar.begin(study);
      keepWorking();
    } else tell({ kind: 'failed', of: study.kind, detail: '' });
  });
}

function hostOf(checkpoint: RunCheckpoint, known: RunHost | undefined, ports: ServePorts): RunHost {
  if (!known?.plays(checkpoint.run)) return new RunHost(checkpoint, ports);
  known.take(checkpoint);
  return known;
}

function updateSubscriptions(
  host: RunHost,
  senders: Senders | undefined,
  message: ToWorker & { type: 'look-at' | 'inspect' | 'watch' },
): void {
  if (message.type === 'look-at') host.lookAt(message.shown);
  else if (message.type === 'inspect') host.inspect(message.open);
  else {
    host.watch(message.open);
    senders?.feed.forget();
  }
}

function postFailure({ post }: ServePorts, runId: RunId, error: unknown): void {
  const detail = error instanceof Error ? error.message : String(error);
  post({ type: 'trouble', runId, why: 'broke', detail }, []);
}

export function serve(ports: ServePorts): (message: ToWorker) => void {
  const hosts = new Map<RunId, RunHost>();
  const senders = new Map<RunId, Senders>();
  const resting = new Set<RunId>();
  let scheduled = false;

  const drop = (runId: RunId): void => [hosts, senders, resting].forEach((of) => of.delete(runId));

  /** Runs `work`. If it throws, drops only that run, posts one error message and returns null. */
  const attempt = <T>(runId: RunId, work: () => T): T | null => {
    try {
      return work();
    } catch (error) {
      drop(runId);
      postFailure(ports, runId, error);
      return null;
    }
  };

  const keepWorking = (): void => {
    if (scheduled) return;
    scheduled = true;
    ports.later(() => {
      scheduled = false;
      let more = false;
      const budget = SLICE_MS / Math.max(1, hosts.size - resting.size);
      for (const [runId, host] of hosts) {
        if (!resting.has(runId) && attempt(runId, () => host.work(budget)) === true) more = true;
        if (senders.get(runId)?.scholar?.work(budget)) more = true;
      }
      if (more) keepWorking();
    });
  };

  const present = (runId: RunId, host: RunHost, slices = new SliceSender()): void => {
    hosts.set(runId, host);
    resting.delete(runId);
    senders.set(runId, { slices, feed: new FeedSender() });
    ports.post({ type: 'loaded', runId, scenario: host.scenario }, []);
  };

  const load = ({ runId, checkpoint, from = runId }: ToWorker & { type: 'load' }): void => {
    const [known, previousSenders] = [hosts.get(from), senders.get(from)];
    drop(from);
    present(runId, hostOf(checkpoint, known, ports), previousSenders?.slices);
  };

  const answer = (host: RunHost, message: ToWorker): void => {
    const { runId } = message;
    switch (message.type) {
      case 'frame':
        answerFrame(ports, host, senders.get(runId), message);
        return;
      case 'watch':
      case 'look-at':
      case 'inspect':
        updateSubscriptions(host, senders.get(runId), message);
        return;
      case 'intervene':
      case 'adopt':
      case 'undo':
      case 'redo':
      case 'repair-all': {
        const result = applyChange(host, message);
        ports.post({ type: 'intervened', runId, question: message.question, result }, []);
        return;
      }
      case 'branches':
        host.branches = message.branches;
        return;
      case 'study':
        startQuery(ports, host, senders.get(runId), message, keepWorking);
        return;
      case 'rest':
        resting.add(runId);
        return;
      case 'resume':
        host.resendAll();
        present(runId, host);
        return;
      case 'load':
      case 'drop':
    }
  };

  return (message) => {
    const { runId } = message;
    attempt(runId, () => {
      if (message.type === 'drop') drop(runId);
      else if (message.type === 'load') load(message);
      const host = hosts.get(runId);
      if (host) answer(host, message);
    });
    if (hosts.size > 0) keepWorking();
  };
}
