/** Puts the application together: the store, its session, its opening, and the actions on them. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { ENGINE_REVISION } from '../../engine/index.ts';
import type { Refusal, Run } from '../../engine/index.ts';
import type { Link } from '../../share/link.ts';
import { Acts } from './acts.ts';
import type { App } from '../state/app.ts';
import { Arrival } from './arrival.ts';
import { choiceActions } from './choices.ts';
import { Director } from '../opening/director.ts';
import type { Opened } from '../files/documents.ts';
import { firstState, freshStart } from './fresh.ts';
import { guarded } from './guarded.ts';
import { IdlePause } from './idle-pause.ts';
import { freshTape } from '../run/initial.ts';
import { Keeper } from './keeper.ts';
import type { Lanes } from '../beside/lanes.ts';
import { LateWorkshop } from './late-workshop.ts';
import { leaveMoment, stepBy } from '../run/moments.ts';
import { isHopByHop } from '../run/watched.ts';
import { OPENING_SCENARIO, OPENING_SEED } from '../run/first-run.ts';
import { GAP_MS } from '../run/pacing.ts';
import type { AppPorts } from './ports.ts';
import { playgroundOpener } from './playground.ts';
import { Replays } from './replays.ts';
import { Session } from '../run/session.ts';
import type { Choice, Offer, Actions, State, Switched } from '../state/state.ts';
import { lateTravel } from './late-travel.ts';
import { chooseTraffic } from './traffic-choice.ts';
import type { Workshop } from './workshop.ts';

const SAVE_EVERY_MS = 3000;
const IN_ADDRESS = ['run', 'lanes', 'playing', 'lesson'] as const;

/** The application's one object graph; actions and clock are its only entries. */
class Application implements App {
  readonly store: StoreApi<State>;
  readonly actions: Actions;
  readonly storage: AppPorts['storage'];
  private readonly ports: AppPorts;
  private readonly session: Session;
  private readonly director: Director;
  private readonly replays: Replays;
  private readonly acts: Acts;
  private readonly idle: IdlePause;
  private openingSeen: boolean;
  /** The system's wish, whatever the opening is shown with. */
  private reducedMotion: boolean;
  private drawing = false;
  /** Which run to show is decided, by what was kept, by a link or by a hand. */
  private begun = false;
  private sinceSaveMs = 0;
  /** A hand or the play button left something that is not kept yet. */
  private unsaved = false;
  private readonly arrival: Arrival;
  private readonly workshop: LateWorkshop;
  private stopFrames: (() => void) | null = null;
  private beside: Lanes | null = null;
  private readonly keeper: Keeper;

  constructor(ports: AppPorts) {
    const keeper = new Keeper(ports);
    const { saved } = keeper;
    this.ports = ports;
    this.storage = keeper.storage;
    this.openingSeen = saved.openingSeen;
    this.reducedMotion = ports.reducedMotion;
    this.keeper = keeper;
    this.store = createStore<State>(() => firstState(keeper, ports));
    const reports = {
      onRefusal: (refusal: Refusal): void => this.acts.refused(refusal),
      onActed: (): void => this.acts.acted(),
      onLoad: (): void => {
        this.begun = true;
        this.acts.forget();
      },
      onRetreat: (): void => {
        this.arrival.forget();
        this.director.leave();
      },
    };
    this.session = new Session(this.store, ports.openLine, reports, freshTape());
    // A reload goes on as it was; whoever comes another day begins with Auto.
    if (ports.reloaded === true && saved.speed) this.session.setSpeed(saved.speed);
    this.workshop = new LateWorkshop(ports.workshop, () =>
      this.session.say({ key: 'notFetched', parameters: {} }),
    );
    this.arrival = new Arrival(this.store, this.session, this.workshop.now);
    this.director = new Director(this.store, this.session);
    this.replays = new Replays({
      store: this.store,
      session: this.session,
      director: this.director,
      beside: () => this.beside,
      withWorkshop: (then) => this.workshop.with(then),
      prefetch: () => this.workshop.now()?.prefetch(this.store, this.session, ports),
      save: this.save,
    });
    this.acts = new Acts({
      store: this.store,
      session: this.session,
      director: this.director,
      replays: this.replays,
      beside: () => this.beside,
    });
    this.idle = new IdlePause(this.store);
    this.actions = guarded(
      this.idle.watch(this.makeActions()),
      () => this.state.lock !== 'none' || this.state.stopAt !== null,
      () => this.session.say({ key: 'locked', parameters: {} }),
    );
    this.store.subscribe((now, before) => {
      if (now.panel !== before.panel || isHopByHop(now) !== isHopByHop(before))
        this.session.attend(now);
      // A reload goes by the address as it stood before: it must not wait for the next round.
      if (IN_ADDRESS.some((field) => now[field] !== before[field])) this.unsaved = true;
    });
  }

  readonly frame: App['frame'] = () => this.session.frame;
  readonly onFrame: App['onFrame'] = (listener) => this.session.onFrame(listener);
  readonly lanes: App['lanes'] = () => this.beside?.apps ?? [];

  readonly start = (): void => {
    const fragment = this.ports.address.read();
    const nothingKept = !this.openingSeen || this.keeper.saved.fragment === null;
    if (fragment === '' && nothingKept) this.begin(null, '');
    else {
      // Which run it will be is not known yet: no numbers until then.
      this.patch({ replaying: 'blank' });
      this.workshop.with(
        (workshop) => this.begin(workshop, fragment),
        () => this.begin(null, ''),
      );
    }
    this.stopFrames ??= this.ports.everyFrame(this.tick);
  };

  private begin(workshop: Workshop | null, fragment: string): void {
    // Over a slow line somebody may have chosen meanwhile.
    if (this.begun) return;
    const { panel = null, playground, embedded, languages = [] } = this.ports;
    if (workshop && fragment !== '' && this.openSent(workshop, fragment)) {
      if (embedded || this.keeper.isNew) this.arrival.speak(embedded ? [] : languages);
      this.openingSeen = true;
      if (this.ports.reloaded === true) this.arrival.isReturn();
    } else if (playground) this.freePlay(playground);
    else if (!this.openingSeen && !embedded && !panel) {
      const { notice } = this.state;
      this.director.start(OPENING_SEED);
      // Whoever was sent a bad link should hear of it before the opening plays.
      this.patch({ notice });
    } else {
      const left = workshop && this.keeper.leftBehind(workshop);
      if (left) {
        this.openLinkValue(left);
        this.arrival.isReturn();
      } else this.freePlay();
    }
    if (panel) this.patch({ panel });
  }

  readonly stop = (): void => {
    this.stopFrames?.();
    this.stopFrames = null;
    this.save();
    this.session.close();
    this.beside?.close();
    this.replays.close();
  };

  private readonly tick = (elapsedMs: number): void => {
    // A picture that comes first, a hidden tab or a long hiccup: time stood still.
    if (this.replays.prefetch?.paints() || elapsedMs > GAP_MS) return;
    const limits = { ...this.director.limits(), ...this.beside?.limits() };
    this.session.tick(elapsedMs, { ...limits, hold: limits.hold || this.drawing });
    this.beside?.tick(elapsedMs);
    if (!this.drawing) this.director.tick(elapsedMs);
    this.arrival.check();
    this.replays.tick(elapsedMs);
    this.idle.tick(elapsedMs);
    if (this.state.beat === 'end') this.openingSeen = true;
    this.sinceSaveMs += elapsedMs;
    // A moment that stands is kept with its hash, so that its address is the one it was opened by.
    const told = this.unsaved && (this.state.playing || this.session.settled);
    if (told || this.sinceSaveMs >= SAVE_EVERY_MS) this.save();
  };

  private get state(): State {
    return this.store.getState();
  }

  private patch(state: Partial<State>): void {
    this.store.setState(state);
  }

  /** A choice that is kept at once. */
  private choose(state: Partial<State>): void {
    this.patch(state);
    this.save();
  }

  readonly save = (): void => {
    this.sinceSaveMs = 0;
    // A still is kept once more when its hash is known.
    this.unsaved = !this.state.playing && !this.session.settled;
    const fragmentOf = (workshop: Workshop): string => this.offer(workshop, {}).fragment;
    this.keeper.save(this.state, this.openingSeen, this.director.playing ? null : fragmentOf);
  };

  private offer(workshop: Workshop | null, choice: Choice): Offer {
    const { playhead, hash } = this.session;
    return workshop?.offerOf(this.state, playhead, hash, choice) ?? { fragment: '', leftOut: 0 };
  }

  private openSent(workshop: Workshop, fragment: string): boolean {
    const isNews = this.keeper.isNews(fragment);
    const isOpen = this.open(workshop.openFragment(fragment));
    if (isOpen && isNews) this.arrival.isSent();
    return isOpen;
  }

  private open(opened: Opened): boolean {
    if (!opened.ok) {
      this.patch({ notice: opened.notice });
      return false;
    }
    this.patch({ notice: null });
    this.openLinkValue(opened.link);
    return true;
  }

  /** Nobody shared a moment of it: it runs, as the stage does when the page opens. */
  private run(opened: Opened): void {
    if (this.open(opened)) this.patch({ playing: true });
    if (opened.ok && opened.doubt) this.patch({ notice: opened.doubt });
  }

  private openLinkValue(link: Link): void {
    const keep = !this.director.playing;
    this.director.leave();
    this.restoreMotion();
    this.replays.forget();
    const { title, lock, lesson } = link;
    this.patch({ playing: false, panel: null, title, lock, lesson, sent: null });
    // Whoever made it: from here on it is a run of this engine.
    const run = { ...link.run, engineRevision: ENGINE_REVISION };
    this.arrival.expect(link, run);
    this.replays.show('run', { run, parked: [] }, link.playhead, { keep, blank: true });
    this.actions.compare(link.compare.map((run) => ({ run, parked: [] })));
    if (link.branches.length > 0)
      this.workshop.with(({ withBrought }) =>
        this.session.keepBranches(withBrought(this.state.branches, link.branches)),
      );
  }

  /** A built-in stage, whole and fresh, for hands. */
  private freePlay(scenario = OPENING_SCENARIO, carried: Partial<Run> = {}): void {
    const keep = !this.director.playing;
    this.openingSeen = true;
    this.director.leave();
    this.restoreMotion();
    this.replays.forget();
    this.arrival.forget();
    this.patch({ playing: true, panel: null, inspected: null, sent: null });
    const { run, at, blank } = freshStart(scenario, this.ports.tab);
    this.replays.show('run', { run: { ...run, ...carried }, parked: [] }, at, { keep, blank });
    this.save();
  }

  private readonly openStage = (scenario: string, carried?: Partial<Run>): void => {
    this.keeper.turn();
    this.patch({ notice: null });
    this.freePlay(scenario, carried);
  };

  /** Steps belong to the act that was learnt: afterwards motion is as the system wishes. */
  private restoreMotion(): void {
    this.patch({ reducedMotion: this.reducedMotion });
  }

  private startOpening(reducedMotion: boolean): void {
    this.patch({ reducedMotion });
    this.replays.forget();
    this.director.start(OPENING_SEED);
  }

  private proceed(): void {
    if (this.state.asked === 'doors') this.freePlay();
    else {
      // The one button also wakes a paused opening.
      this.patch({ playing: true, notice: null });
      this.director.event({ kind: 'proceed' });
    }
  }

  private compare({ Lanes, runs }: Workshop, wanted: readonly Switched[]): void {
    this.beside ??= new Lanes({
      page: this,
      openLine: this.ports.openLine,
      playhead: () => this.session.playhead,
      adopt: (interventions, playhead) => this.session.adopt(interventions, playhead),
      runs,
    });
    this.beside.show(wanted);
  }

  private makeActions(): Actions {
    return {
      ...choiceActions({
        choose: (choice) => this.choose(choice),
        reread: () => this.director.event({ kind: 'reread' }),
        wishMotion: (reducedMotion) => {
          this.reducedMotion = reducedMotion;
          this.patch({ reducedMotion });
        },
      }),
      cut: (fibres, where) => this.acts.cut(fibres, where),
      heal: (fibres) => this.acts.heal(fibres),
      repairAll: () => this.acts.repairAll(),
      hand: (hand) => this.acts.act(hand),
      pay: (client, amount) => this.acts.pay(client, amount),
      change: (client, change) => this.acts.change(client, change),
      check: (client) => this.acts.check(client),
      setMode: (mode) => this.replays.setMode(mode),
      lookAt: (shown) => this.session.lookAt(shown),
      tune: (changes, mode) => this.replays.tune(changes, mode),
      compare: (systems) => this.workshop.with((workshop) => this.compare(workshop, systems)),
      undo: () => this.acts.undo(),
      redo: () => this.acts.redo(),
      giveUp: () => {
        this.arrival.forget();
        this.replays.forget();
        this.replays.giveUp(() => this.freePlay());
      },
      startAgain: () => this.replays.startAgain(),
      openStage: (scenario) =>
        typeof scenario === 'string'
          ? this.openStage(scenario)
          : this.openStage(scenario.name, { scenario, settings: [] }),
      // With the workshop, so that the run that is left has its link.
      openPlayground: (map) => this.workshop.with(playgroundOpener(this, this.openStage, map)),
      afterActions: (then) => this.replays.later(then),
      beginEntry: () => this.keeper.turn(),
      refit: (path, value) => this.replays.tune([{ path, value }], undefined, false),
      setTraffic: (level) => chooseTraffic(level, this.state.run, this.replays, this.ports.tab),
      play: (playing) => {
        // The opening is told from where it stood, never from where somebody looks.
        const told = playing && this.director.playing;
        if (!told || !leaveMoment(this.store, this.session)) this.patch({ playing });
      },
      step: (direction) => {
        if (!this.director.playing) stepBy(this.store, this.session, direction);
      },
      look: (time) => this.session.look(time),
      travel: lateTravel(this.store, this.session, this.replays),
      leaveMoment: () => leaveMoment(this.store, this.session),
      inspect: (inspected) => this.patch({ panel: 'inspector', inspected }),
      setSpeed: (factor) => this.session.setSpeed(factor),
      holdFor: (drawing) => void (this.drawing = drawing),
      proceed: () => this.proceed(),
      skipOpening: () => this.freePlay(),
      startOpening: () => this.startOpening(this.reducedMotion),
      // Step by step is the same act with each hop drawn still and a Next to press.
      learnOpening: () => this.startOpening(true),
      anotherSeed: () => this.replays.anotherSeed(),
      openPanel: (panel, operations) => {
        const show = (): void => this.patch({ panel, listed: operations ?? [] });
        // What was said of an act would lie over what the panel shows; Undo stays in the bar.
        if (panel !== null && this.state.notice?.hand) this.patch({ notice: null });
        if (panel === 'share') this.workshop.with(show);
        else show();
      },
      cannotOpen: () => this.patch({ panel: null, notice: { key: 'notFetched', parameters: {} } }),
      openLink: (fragment, story, panel) =>
        this.workshop.with((workshop) => {
          const opened = workshop.openFragment(fragment);
          if (story === undefined || !opened.ok) this.openSent(workshop, fragment);
          else {
            this.openLinkValue({ ...opened.link, playing: true });
            this.patch({ notice: { key: 'told', parameters: { story } }, panel: panel ?? null });
          }
        }),
      showRun: (run, at) => this.replays.show('run', { run, parked: [] }, at, { keep: false }),
      openRun: (run, at) => this.replays.show('run', { run, parked: [] }, at),
      openFile: (text) => this.workshop.with(({ openText }) => this.run(openText(text))),
      openTextFile: async (file) => {
        const workshop = await this.workshop.fetch();
        if (workshop) this.run(await workshop.openTextFile(file));
      },
      link: (choice) => this.offer(this.workshop.now(), choice),
      playSent: (play) => this.arrival.playSent(play),
      unlock: () => this.choose({ lock: 'none', notice: null }),
      dismissNotice: () => this.patch({ notice: null }),
    };
  }
}

export const createApp = (ports: AppPorts): App => new Application(ports);
