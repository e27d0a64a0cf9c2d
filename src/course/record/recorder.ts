/**
 * The demo recorder, with which a user builds a short lesson by acting on the map.
 *
 * The recorder subscribes to the app's run, and turns each change into a step. New interventions
 * become an action step. A change of mode or settings becomes a replay step.
 *
 * The run on screen always belongs to the selected step, and playback stops at that step's end. So
 * the author writes each caption while looking at exactly what viewers will see.
 *
 * Every edit is saved at once to My work (the user's list of saved items), and can be undone. An
 * edit that would make the demo unplayable is rejected.
 */
import { createStore } from 'zustand/vanilla';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { MAX_DRAFT_STEPS, isPlayableDemo, scenesOfDemo } from '../model.ts';
import type { Intervention, Micros, Run } from '../../engine/internal.ts';
import type { Scene } from '../../formats/lesson/scenes.ts';
import type { RecordedDemo, RecordedStep } from '../model.ts';
import { lastOpenedItem, setLastOpenedItem } from '../../app/my-work/resume.ts';
import { UNSHARED_RUN_STATE } from '../../app/run/initial.ts';
import type { App } from '../../app/state/app.ts';
import { perApp } from '../../app/state/per-app.ts';
import type { ScriptState } from '../../app/player/script.ts';
import type { WorkItemHandle, WorkItem } from '../../app/state/work.ts';
import { demoWorkContent, parseDemoFile } from './demo-file.ts';
import { changedRunFields, mergeSteps, stepOfInterventions, mergeCableActions } from './steps.ts';
import { setWasRecording, wasRecording } from './was-recording.ts';

/** A snapshot of the editor for undo and redo: the demo and the index of the selected step. */
interface Version {
  readonly demo: RecordedDemo;
  readonly selected: number;
}

interface RecorderState extends Version {
  readonly past: readonly Version[];
  readonly future: readonly Version[];
  readonly warning: 'checkLater' | 'unplayable' | 'notAStep' | null;
}

const UNDO_DEPTH = 100;

class Recorder {
  /** The editor's state, or null until a demo is opened. */
  readonly store = createStore<RecorderState | null>(() => null);
  private readonly app: App;
  private document: WorkItemHandle;
  private isLoading = false;
  /**
   * True while the user is typing in one step. Consecutive keystrokes then share a single undo
   * entry.
   */
  private isTyping = false;
  private pausedAt: Micros | null = null;

  constructor(app: App) {
    this.app = app;
    this.document = app.work.open();
    app.store.subscribe((now, before) => {
      // A new `undoHistory` object means that a different run has been opened. That run may belong
      // to the last demo, so check whether to resume recording.
      if (now.undoHistory !== before.undoHistory) queueMicrotask(() => this.resumeIfOnScreen());
    });
  }

  private get state(): RecorderState {
    return this.store.getState()!;
  }

  private get scene(): Scene {
    return scenesOfDemo(this.state.demo)[this.state.selected]!;
  }

  open(demo: RecordedDemo, item?: WorkItem, selected = demo.steps.length - 1): void {
    // Leave whatever is on screen, such as the opening sequence, a lesson or a locked link. This
    // adds a history entry, so that the browser's Back button returns there.
    this.app.actions.beginVisit();
    this.load(demo, selected, item);
  }

  /**
   * Reopens the recorder if the run on screen matches a step of the last demo. A reload or the
   * browser's Back button can restore such a run.
   */
  resumeIfOnScreen(): void {
    const { guided, run, playhead, ownRunId } = this.app.store.getState();
    // Do not resume if the user's own run is on screen. That run may match the demo only because
    // the demo was made from it.
    if (
      guided ||
      ownRunId !== null ||
      run.interventions.length === 0 ||
      !wasRecording(this.app.storage)
    )
      return;
    const item = lastOpenedItem(this.app, 'demo');
    const demo = item && parseDemoFile(item.text);
    if (!demo) return;
    const index = scenesOfDemo(demo).findLastIndex(
      (scene) =>
        isEqualIgnoringKeyOrder(scene.run, run) &&
        playhead >= scene.from &&
        playhead <= scene.until,
    );
    if (index >= 0) this.load(demo, index, item);
  }

  load(demo: RecordedDemo, selected: number, item?: WorkItem): void {
    this.document = this.app.work.open(item);
    this.store.setState({ demo, selected, past: [], future: [], warning: null });
    this.app.store.setState({ ...UNSHARED_RUN_STATE, sharedRun: null });
    this.app.actions.compare([]);
    setWasRecording(this.app.storage, true);
    if (item) setLastOpenedItem(this.app.storage, 'demo', item.id);
    else if (demo.steps.length > 1) this.save();
    this.show();
  }

  close(): void {
    setWasRecording(this.app.storage, false);
    this.app.player.stop();
    this.app.actions.openPanel('teach');
  }

  select(selected: number): void {
    if (selected === this.state.selected) return;
    this.store.setState({ selected });
    this.show();
  }

  /** Replaces the texts of a step. Its actions must stay the same. */
  write(index: number, step: RecordedStep): void {
    const { demo, selected } = this.state;
    const isTyping = step.question?.options.length === demo.steps[index]!.question?.options.length;
    const next = { demo: { ...demo, steps: demo.steps.with(index, step) }, selected };
    this.commit(next, this.isTyping && isTyping);
    this.isTyping = isTyping;
  }

  insert(step: RecordedStep): void {
    const { selected } = this.state;
    this.splice(selected + 1, 0, [step], selected + 1, true);
  }

  remove(): void {
    const { selected } = this.state;
    this.splice(selected, 1, [], selected - 1);
  }

  move(direction: 1 | -1): void {
    const { demo, selected } = this.state;
    const first = Math.min(selected, selected + direction);
    this.splice(first, 2, demo.steps.slice(first, first + 2).toReversed(), selected + direction);
  }

  joinWithPrevious(): void {
    const { demo, selected } = this.state;
    const step = mergeSteps(demo.steps[selected - 1]!, demo.steps[selected]!);
    if (step) this.splice(selected - 1, 2, [step], selected - 1);
  }

  setDuration(duration: Micros): void {
    const { demo, selected } = this.state;
    this.splice(selected, 1, [{ ...demo.steps[selected]!, duration }], selected);
  }

  undo(): void {
    const { demo, selected, past, future } = this.state;
    this.restore(past.at(-1), past.slice(0, -1), [...future, { demo, selected }]);
  }

  private redo(): void {
    const { demo, selected, past, future } = this.state;
    this.restore(future.at(-1), [...past, { demo, selected }], future.slice(0, -1));
  }

  private restore(version: Version | undefined, past: Version[], future: Version[]): void {
    if (!version) return;
    this.store.setState({ ...version, past, future, warning: null });
    this.save();
    this.show();
  }

  /**
   * Shows the end of the selected step. If `plays` is true, plays the step up to its end instead.
   */
  show(plays = false): void {
    const { store, actions, player } = this.app;
    const { run, from, until, shown } = this.scene;
    const now = store.getState();
    this.isTyping = false;
    this.pausedAt = null;
    this.isLoading = true;
    player.play({
      kind: 'recording',
      id: 'recording',
      inputMode: 'free',
      steps: [{ id: 'result', until: { at: until }, pauseMs: Infinity }],
      onStateChange: (state, before) => this.follow(state, before),
      editHistory: { undo: () => this.undo(), redo: () => this.redo() },
    });
    if (!isEqualIgnoringKeyOrder(now.run, run)) actions.showRun(run, plays ? from : until);
    else if (!plays) actions.seekAndPause(until);
    if (shown) actions.setFocus(shown);
    store.setState({ playing: plays, notice: null, playheadBeforeRewind: null });
    this.isLoading = false;
  }

  /**
   * Reacts to a change of the app's state. It records edits of the run as steps, and rejects any
   * action that cannot be a step. It also keeps the playhead within the selected step.
   */
  private follow(now: ScriptState, before: ScriptState): void {
    if (this.isLoading) return;
    const { actions } = this.app;
    const { demo, selected } = this.state;
    const { shown, services } = now.scenario;
    const isNewFocus =
      services === before.scenario.services &&
      !isEqualIgnoringKeyOrder(shown, before.scenario.shown);
    const stopAt = now.guided!.stopAt!;
    if (now.run !== before.run && !isEqualIgnoringKeyOrder(now.run, this.scene.run))
      this.record(now.run);
    else if (shown && isNewFocus) this.commit({ demo: { ...demo, shown }, selected });
    else if (now.panel === 'share' && now.page === null) actions.openPanel('share-demo');
    else if (now.comparedRuns.length > before.comparedRuns.length) {
      actions.compare([]);
      this.store.setState({ warning: 'notAStep' });
    } else if (now.playhead > stopAt && now.playhead !== before.playhead)
      actions.seekAndPause(stopAt);
    else if (!now.playing) this.pausedAt = now.playhead;
  }

  private record(run: Run): void {
    const known = this.scene.run;
    const fields = changedRunFields(known, run);
    if (fields) return this.recordReplay(fields);
    const isNew = (intervention: Intervention) =>
      !known.interventions.some((old) => isEqualIgnoringKeyOrder(old, intervention));
    const added = run.interventions.filter(isNew);
    const count = known.interventions.length + added.length;
    // The change is a user's action if it only added interventions to the run. It is also one if it
    // removed some and added new ones after the step's start, because acting in the middle of a
    // step discards the step's later actions.
    const isAction =
      added.length > 0 && (run.interventions.length === count || added[0]!.at > this.scene.from);
    if (isAction) return this.recordActions(added);
    this.store.setState({ warning: 'notAStep' });
    this.show();
  }

  private recordReplay(fields: NonNullable<RecordedStep['run']>): void {
    const { demo, selected } = this.state;
    const step = demo.steps[selected]!;
    if (selected === 0) return this.change({ ...demo, run: { ...demo.run, ...fields } }, 0);
    // Merge consecutive changes of settings into one step. Choosing Tunable and then R and W is a
    // single decision, and a slider emits many changes.
    const isRefinement = step.run && !fields.mode && step.caption === '' && !step.question;
    if (isRefinement)
      this.splice(selected, 1, [{ ...step, run: { ...step.run, ...fields } }], selected);
    else this.insert({ caption: '', interventions: [], duration: 0, run: fields });
  }

  /**
   * Records new interventions as a new step. If the author acts while the selected step is still
   * playing, the action is normally postponed to that step's end. It keeps its exact time only if
   * the timing is deliberate: the author had paused playback, or the action targets a specific
   * message.
   */
  private recordActions(added: readonly Intervention[]): void {
    const { demo, selected } = this.state;
    const current = demo.steps[selected]!;
    const step = stepOfInterventions(added);
    const [first] = added as [Intervention];
    const duration = first.at - 1 - this.scene.from;
    const wider = duration < current.duration && mergeCableActions(current, added);
    const isTimed = first.at - 1 === this.pausedAt || 'message' in first;
    if (isTimed && duration > (current.interventions.at(-1)?.after ?? 0))
      this.splice(selected, 1, [{ ...current, duration }, step], selected + 1, true);
    else if (wider) this.splice(selected, 1, [wider], selected, true);
    else this.insert(step);
  }

  private splice(
    start: number,
    count: number,
    steps: RecordedStep[],
    selected: number,
    plays = false,
  ): void {
    const { demo } = this.state;
    this.change({ ...demo, steps: demo.steps.toSpliced(start, count, ...steps) }, selected, plays);
  }

  private change(demo: RecordedDemo, selected: number, plays = false): void {
    const isPlayable = demo.steps.length <= MAX_DRAFT_STEPS && isPlayableDemo(demo);
    const warning = outdatesText(this.state.demo, demo) ? 'checkLater' : null;
    if (isPlayable) this.commit({ demo, selected });
    this.store.setState({ warning: isPlayable ? warning : 'unplayable' });
    this.show(plays && isPlayable);
  }

  private commit(next: Version, amends = false): void {
    const { demo, selected, past } = this.state;
    const longer = [...past.slice(1 - UNDO_DEPTH), { demo, selected }];
    this.store.setState({ ...next, past: amends ? past : longer, future: [] });
    this.save();
  }

  private save(): void {
    this.document.save(demoWorkContent(this.state.demo));
    setLastOpenedItem(this.app.storage, 'demo', this.document.id());
  }
}

/**
 * Returns true if an edit may have made a step's caption or question wrong. That is assumed
 * whenever the edit changed that step's run or end time.
 */
function outdatesText(before: RecordedDemo, after: RecordedDemo): boolean {
  const old = scenesOfDemo(before);
  const now = scenesOfDemo(after);
  return after.steps.some((step, index) => {
    const was = old[before.steps.indexOf(step)];
    if (index === 0 || !was || (step.caption === '' && !step.question)) return false;
    return was.until !== now[index]!.until || !isEqualIgnoringKeyOrder(was.run, now[index]!.run);
  });
}

export const recorderOf = perApp((app) => new Recorder(app));
