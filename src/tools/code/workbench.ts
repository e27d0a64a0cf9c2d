/**
 * The controller of the protocol editor. It owns the draft (the code in the editor), runs that code
 * on the map, tests it against a challenge in a worker, and drives the debugger for a failing run.
 *
 * The draft is stored here and not in the app's run, because the app discards a run whose code
 * throws, and the user's code must survive that. The draft is saved to My work on every edit. Code
 * that arrives in a link or a file is only shown, and does not run until the user presses Run.
 */
import { createStore } from 'zustand/vanilla';
import { tryOrNull } from '../../app/my-work/library.ts';
import { lastOpenedItem, setLastOpenedItem } from '../../app/my-work/resume.ts';
import {
  DEFAULT_PLAYBACK_START_TIME,
  OPENING_SCENARIO,
  OPENING_SEED,
} from '../../app/run/first-run.ts';
import { blankRun } from '../../app/run/initial.ts';
import { withoutModeSwitches } from '../../app/run/main-service.ts';
import { withTraffic } from '../../app/run/traffic.ts';
import type { App } from '../../app/state/app.ts';
import { perApp } from '../../app/state/per-app.ts';
import type { Notice } from '../../app/state/state.ts';
import type { WorkItemHandle, WorkItem } from '../../app/state/work.ts';
import {
  ENGINE_REVISION,
  isSameRun,
  resolveScenario,
  findSourceProblem,
  findSourceWarnings,
  protocolSourceOf,
  withProtocol,
} from '../../engine/internal.ts';
import type { Micros, Run, ProtocolProblem, ProtocolWarning } from '../../engine/internal.ts';
import type {
  ChallengeId,
  ChallengeProgress,
  Counterexample,
  FailingRun,
  SearchOptions,
} from '../model.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import { failingStepOf } from './cause/layout.ts';
import { challengeHasClients } from './course.ts';
import {
  findChallenge,
  draftToWorkContent,
  parseProtocolDraft,
  savedDrafts,
  normalizeNewlines,
} from './protocol-draft.ts';
import type { ProtocolDraft } from './protocol-draft.ts';
import { isStarterCode, localizedStarterCode } from './starter.ts';

/**
 * Code that came from a link or a file, and that the app is holding back until the user agrees to
 * run it. The value includes the link and a callback that runs the code.
 */
type HeldCode = NonNullable<Notice['heldCode']>;

interface WorkbenchState extends ProtocolDraft {
  /**
   * A counter that increases whenever another draft is opened. It is the editor's React key, so
   * that a new draft does not inherit the undo history.
   */
  readonly generation: number;
  /** True from when a draft is opened until it is first run. */
  readonly isWaiting: boolean;
  /**
   * Code from a link that is held back until the user agrees to run it, or null. While this is set,
   * the Run button opens the link.
   */
  readonly held: HeldCode | null;
  /**
   * True if the code came from somebody else and has not run yet. The editor then shows a warning.
   */
  readonly isForeign: boolean;
  readonly problem: ProtocolProblem | null;
  readonly warnings: readonly ProtocolWarning[];
  readonly test: ChallengeProgress | { readonly kind: 'crashed' } | null;
  readonly testedSource: string;
  /**
   * The step of the failing run that the debugger and the map show, or null while the debugger is
   * closed.
   */
  readonly stepId: number | null;
}

const NEW_DRAFT_STATE = {
  isWaiting: true,
  isFinished: false,
  held: null,
  isForeign: false,
  problem: null,
  warnings: [],
  test: null,
  testedSource: '',
  stepId: null,
} as const;

/**
 * The storage key for the code that ran last. When the page loads with code in its URL, that code
 * is compared with the stored code. A match means that the user reloaded the page, and did not open
 * somebody else's link.
 */
const LAST_RUN_KEY = 'cap-local-last-protocol';
/** How long before a run's first action the playback starts. */
const LEAD_IN: Micros = 500_000;

/**
 * If the user's code throws during a run, playback pauses this long before the error. The app
 * discards a run once the playhead is within one microsecond of the error, so the pause must come
 * earlier than that.
 */
const BEFORE_ERROR: Micros = 2;

const startOf = ({ interventions }: Run): Micros =>
  Math.max(DEFAULT_PLAYBACK_START_TIME, (interventions[0]?.at ?? 0) - LEAD_IN);

class Workbench {
  readonly store = createStore<WorkbenchState>(() => ({
    ...NEW_DRAFT_STATE,
    source: '',
    challenge: null,
    generation: 0,
  }));
  private readonly app: App;
  private readonly runner = createTaskRunner();
  private readonly sourcesRun = new Set<string>();
  private document: WorkItemHandle;
  /**
   * The code that was last run on the map. The line numbers in runtime errors refer to this code.
   */
  private startedSource = '';
  /**
   * True if the draft in the editor is the one that ran most recently. Only then is the draft
   * reopened after a reload.
   */
  private ownsLastRun = false;
  private isFromLink = false;

  constructor(app: App) {
    this.app = app;
    this.document = app.work.open();
    app.store.subscribe(({ codeEditor, notice, run, playing, playhead }, before) => {
      if (!codeEditor) return before.codeEditor && this.stopTest();
      if (playing && !before.playing) this.showCause(false);
      else if (run !== before.run || playhead !== before.playhead) this.followMap(run, playhead);
      const source = run === before.run ? undefined : protocolSourceOf(run);
      if (source !== undefined) this.remember(source);
      if (notice === before.notice || !notice?.problem || this.startedSource !== this.state.source)
        return;
      this.store.setState({ problem: notice.problem });
      app.actions.dismissNotice();
    });
  }

  private get state(): WorkbenchState {
    return this.store.getState();
  }

  /** Opens a draft in the editor without running it. The draft is saved once the user edits it. */
  open(draft: ProtocolDraft, item?: WorkItem): void {
    this.app.actions.beginVisit();
    this.load(draft, item);
  }

  openBuiltIn(draft: ProtocolDraft): void {
    this.open(draft);
    this.play(this.freshRun());
  }

  openChallenge(challenge: ChallengeId): void {
    const saved = savedDrafts(this.app.work).find(({ draft }) => draft.challenge === challenge);
    if (saved) this.open(saved.draft, saved.item);
    else this.openStarter(challenge);
  }

  openStarter(challenge: ChallengeId): void {
    const { language } = this.app.store.getState();
    this.openBuiltIn({ challenge, source: localizedStarterCode(challenge, language) });
  }

  /** Opens another challenge with a copy of the current code. */
  carryOver(challenge: ChallengeId): void {
    this.openBuiltIn({ challenge, source: this.state.source });
    this.save();
  }

  /**
   * Shows held code in the editor without running it. Held code waits for the user to press Run. It
   * comes from a link, a file, or the run that was restored after a reload.
   */
  openHeld(held: HeldCode): void {
    const { store, actions, storage } = this.app;
    const source = protocolSourceOf(held.link.run) ?? held.sources[0]!;
    const challenge = findChallenge(held.link.challenge)?.id ?? null;
    const isLast = source === tryOrNull(() => storage.getItem(LAST_RUN_KEY));
    const isOwn = isLast || this.sourcesRun.has(source);
    const { page, guided } = store.getState();
    actions.dismissNotice();
    // Do not open the editor if the code is the user's own and another page of the app is open. The
    // user chose to go to that page, and the run with the code is only in the background.
    if (isOwn && page !== null) return;
    if (guided) actions.beginVisit();
    const item = isLast ? lastOpenedItem(this.app, 'protocol') : undefined;
    const resumed = item && parseProtocolDraft(item.text);
    if (resumed?.challenge === challenge) this.load(resumed, item);
    else this.load({ source, challenge });
    this.ownsLastRun = isLast;
    this.isFromLink = true;
    this.store.setState({ held, isForeign: !isOwn });
  }

  edit(source: string): void {
    if (source === this.state.source) return;
    this.stopTest();
    this.store.setState({ source, problem: null, warnings: [] });
    this.save();
  }

  /**
   * Replaces the code in the editor. The new code is saved as a new item, so that the user's
   * previous code stays in My work.
   */
  replace(source: string): void {
    if (source === this.state.source) return;
    if (this.hasUnsavedCode()) this.app.work.add(draftToWorkContent(this.state));
    this.document = this.app.work.open();
    this.edit(source);
  }

  /**
   * Checks the code for errors and warnings without running it. Resolves to true if there is no
   * error.
   */
  async check(source = this.state.source): Promise<boolean> {
    // Ignore a failure to load the parser. The worker will still report any error when the code
    // runs.
    const problem = await findSourceProblem(source).catch(() => null);
    const warnings = await findSourceWarnings(source).catch(() => []);
    if (source !== this.state.source) return false;
    this.store.setState({ warnings, ...(problem && { problem }) });
    return !problem && this.app.store.getState().codeEditor !== null;
  }

  /**
   * Replays the current run's actions on the map, using the editor's code as the protocol. If
   * `isFresh` is set, starts a new run instead. Resolves to false if the code has an error.
   */
  async run({ isFresh = false } = {}): Promise<boolean> {
    if (!(await this.check())) return false;
    const { held, source, challenge } = this.state;
    const { store } = this.app;
    if (isFresh) this.play(this.freshRun());
    else if (!held?.sources.map(normalizeNewlines).includes(source))
      this.play(held?.link.run ?? store.getState().run);
    else {
      this.markStarted();
      held.run();
      const { scenario } = held.link.run;
      const hasOwnColumn =
        store.getState().guided !== null || (typeof scenario !== 'string' && scenario.system);
      if (!hasOwnColumn) store.setState({ codeEditor: { challenge } });
      // Start playing only if the link's run has no interventions. A link with interventions points
      // to a particular time, and opens paused there.
      if (!hasOwnColumn && held.link.run.interventions.length === 0)
        store.setState({ playing: true });
    }
    return true;
  }

  async test(search: SearchOptions = {}): Promise<void> {
    if (!(await this.check())) return;
    const { source, challenge } = this.state;
    if (!challenge) return;
    // Pause the map during the test, because a phone may not have a spare CPU core for both.
    this.app.actions.play(false);
    this.store.setState({
      problem: null,
      test: { kind: 'searching', runCount: 0, share: 0 },
      testedSource: source,
      stepId: null,
    });
    this.runner.start('challenge', [{ challenge, custom: { source }, search }], {
      onResult: (progress) => this.showProgress(progress, search),
      onError: () => this.store.setState({ test: { kind: 'crashed' } }),
    });
  }

  stopTest(): void {
    this.runner.stop();
    if (isTesting(this.state)) this.store.setState({ test: null });
  }

  /**
   * Opens the debugger at the failing step, or closes the debugger. Closing leaves the failing run
   * on the map.
   */
  showCause(isOpen: boolean): void {
    const failing = failingRunOf(this.state.test);
    if (isOpen && failing?.trace.length) this.showStep(failingStepOf(failing));
    else this.store.setState({ stepId: null });
  }

  showStep(stepId: number): void {
    const { store, actions, player } = this.app;
    const { run, trace } = failingRunOf(this.state.test)!;
    actions.play(false);
    // If the code threw an error, update only the debugger. The map cannot replay the step that
    // throws.
    if (this.state.test?.kind === 'error') return this.store.setState({ stepId });
    this.markStarted(this.state.testedSource);
    player.stop();
    if (isSameRun(store.getState().run, run)) actions.seekAndPause(trace[stepId]!.at);
    else actions.showRun(run, trace[stepId]!.at);
    this.store.setState({ stepId });
  }

  /**
   * Plays a failing run on the map, and pauses at the failure.
   *
   * A failure that demonstrates the CAP proof has two runs, one with a payment and one without. The
   * second run is `failure.twin`. To play it instead, pass it as `run`.
   */
  playFailure(failure: FailingRun & Pick<Counterexample, 'twin'>, run = failure.run): void {
    // In the CAP proof (a failure with a `twin`), a read follows the payment. Play until that read
    // has finished, even if the payment is the request that failed.
    const answers = failure.twin ? [...failure.requests, failure.twin.read] : [];
    const end = this.state.test?.kind === 'error' ? failure.at - BEFORE_ERROR : failure.at;
    const until = Math.max(end, ...answers.map(({ finishedAt }) => finishedAt));
    const firstStepAt = failure.twin ? Infinity : (failure.cause.steps[0]?.at ?? 0);
    const from = Math.min(startOf(run), Math.max(0, firstStepAt - LEAD_IN));
    const { player } = this.app;
    this.markStarted(this.state.testedSource);
    const step = {
      id: 'failure',
      start: { run, at: from },
      until: { at: until },
      pauseMs: Infinity,
      onDone: () => player.stop(),
    };
    player.play({ kind: 'counterexample', id: 'counterexample', inputMode: 'free', steps: [step] });
  }

  /**
   * Opens the Share panel for the code. It first runs the code on the map, because the panel shares
   * the run that is on the map.
   */
  share(): void {
    const { actions } = this.app;
    this.play(this.freshRun());
    actions.afterActions(() => actions.openPanel('share'));
  }

  /**
   * Keeps the debugger in sync with the map. Moving the playhead selects the step at that time, and
   * changing the run closes the debugger.
   */
  private followMap(run: Run, playhead: Micros): void {
    const { test, stepId } = this.state;
    const failing = test?.kind === 'failed' && test.counterexample;
    if (!failing || stepId === null) return;
    if (!isSameRun(run, failing.run)) this.showCause(false);
    else if (failing.trace[stepId]!.at !== playhead)
      this.store.setState({
        stepId: Math.max(
          0,
          failing.trace.findLastIndex(({ at }) => at <= playhead),
        ),
      });
  }

  /**
   * Returns a new run with light background traffic, or with no traffic if the challenge has no
   * clients.
   */
  private freshRun(): Run {
    const run = blankRun(OPENING_SCENARIO, OPENING_SEED);
    return challengeHasClients(this.state.challenge) ? withTraffic(run, 'light') : run;
  }

  private showProgress(test: ChallengeProgress, { safetyOnly }: SearchOptions = {}): void {
    const proof = test.kind === 'failed' && test.counterexample.twin && test.counterexample;
    this.store.setState({ test });
    if (!proof && failingRunOf(test)) this.showCause(true);
    if (proof) this.playFailure(proof);
    else if (test.kind === 'passed') this.play(this.freshRun());
    else return;
    if (safetyOnly) return;
    // Do not save unedited code that came from a link, as when a teacher tests a student's
    // solution. If that code were saved, the challenge would later open with it instead of the
    // user's own draft.
    if (this.isFromLink && this.hasUnsavedCode()) return;
    this.store.setState({ isFinished: true });
    this.save();
  }

  private load(draft: ProtocolDraft, item?: WorkItem): void {
    const { store, actions, work } = this.app;
    this.runner.stop();
    this.document = work.open(item);
    this.ownsLastRun = false;
    this.isFromLink = false;
    const generation = this.state.generation + 1;
    this.store.setState({
      ...NEW_DRAFT_STATE,
      ...draft,
      source: normalizeNewlines(draft.source),
      generation,
    });
    actions.compare([]);
    store.setState({
      codeEditor: { challenge: draft.challenge },
      playing: false,
      panel: null,
      sharedRun: null,
      lock: 'none',
    });
  }

  private play(base: Run): void {
    const { store, actions, player } = this.app;
    const { source } = this.state;
    const wanted = withProtocol(
      { ...withoutModeSwitches(base), engineRevision: ENGINE_REVISION },
      source,
    );
    // Fall back to a fresh run if the current run is invalid with the user's protocol. Some
    // settings and actions work only with a built-in protocol.
    const run = resolveScenario(wanted).ok ? wanted : withProtocol(this.freshRun(), source);
    this.markStarted();
    player.stop();
    actions.showRun(run, startOf(run));
    store.setState({ playing: true, notice: null, playheadBeforeRewind: null });
  }

  private markStarted(source = this.state.source): void {
    this.startedSource = source;
    this.ownsLastRun = true;
    setLastOpenedItem(this.app.storage, 'protocol', this.document.id());
    this.remember(source);
    this.store.setState({
      isWaiting: false,
      held: null,
      isForeign: false,
      problem: null,
      stepId: null,
    });
  }

  private remember(source: string): void {
    this.sourcesRun.add(source);
    tryOrNull(() => this.app.storage.setItem(LAST_RUN_KEY, source));
  }

  /**
   * Returns true if the code in the editor is not saved in My work, and is not a challenge's
   * starter code either. For example, code from a link or a file is unsaved until the user edits
   * it.
   */
  private hasUnsavedCode(): boolean {
    const { source, challenge } = this.state;
    return this.document.id() === null && !(challenge && isStarterCode(challenge, source));
  }

  private save(): void {
    this.document.save(draftToWorkContent(this.state));
    if (this.ownsLastRun) setLastOpenedItem(this.app.storage, 'protocol', this.document.id());
  }
}

export const isTesting = ({ test }: WorkbenchState): boolean =>
  test?.kind === 'searching' || test?.kind === 'shrinking';

export function failingRunOf(test: WorkbenchState['test']): FailingRun | undefined {
  if (test?.kind === 'failed') return test.counterexample;
  return test?.kind === 'error' ? test.failing : undefined;
}

/**
 * Returns the error that the last test found, as long as the code is unchanged. The error stays
 * visible while its run is replayed.
 */
const testProblemOf = ({ test, source, testedSource }: WorkbenchState) =>
  test?.kind === 'error' && source === testedSource ? test.problem : null;

/** Returns the error to show in the editor, or null. */
export const currentCodeProblem = (state: WorkbenchState) => state.problem ?? testProblemOf(state);

/**
 * Returns true if the error shown in the editor is the one that the last test found. The test's
 * failing run can then be used to explain the error.
 */
export function isErrorFromLastTest(state: WorkbenchState): boolean {
  const shown = currentCodeProblem(state);
  const tested = testProblemOf(state);
  return !!tested && shown?.cause === tested.cause && shown.line === tested.line;
}

/**
 * Returns the app's workbench (the controller of the protocol editor), and creates it on first use.
 */
export const getProtocolWorkbench = perApp((app) => new Workbench(app));
