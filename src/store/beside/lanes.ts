/**
 * One experiment on several systems: the runs shown beside the one on screen. One playhead, which waits
 * for the slowest; one hand, which acts on all or on none; each run whole and by itself, so that it is
 * to the last event what it would be alone.
 */
import { isSameRun } from '../../engine/index.ts';
import type { Micros, Run } from '../../engine/index.ts';
import type { OpenLine } from '../../worker/run/line.ts';
import type { Hand, Outlook } from '../../worker/run/messages.ts';
import type { App } from '../state/app.ts';
import { COMPARED_MAX } from '../../share/others.ts';
import { actsAfter, followed, onOneStage } from './lane-follow.ts';
import { Lane } from './lane.ts';
import { isOfOneRun } from '../state/panels.ts';
import type { Limits } from '../run/session-ports.ts';
import type { Actions, State, Switched } from '../state/state.ts';
import { isWaiting } from '../run/looked.ts';
import { switched, tuned } from '../run/tuning.ts';

export interface LanesPorts {
  readonly page: App;
  readonly openLine: OpenLine;
  readonly playhead: () => Micros;
  /** What a hand did in a run beside, on screen as well. */
  readonly adopt: (interventions: Run['interventions'], playhead: Micros) => void;
  /** Whether this run can be simulated at all. */
  readonly runs: (run: Run) => boolean;
}

const earliest = (a: Micros | null, b: Micros | null): Micros | null =>
  a !== null && b !== null ? Math.min(a, b) : (a ?? b);

/** Auto speed is as slow as the one that has most to show. */
export const together = (a: Outlook, b: Outlook): Outlook => ({
  until: Math.min(a.until, b.until),
  handOpen: a.handOpen || b.handOpen,
  handMoves: a.handMoves || b.handMoves,
  nextMoment: earliest(a.nextMoment, b.nextMoment),
  nextHand: earliest(a.nextHand, b.nextHand),
});

export class Lanes {
  private readonly ports: LanesPorts;
  private lanes: readonly Lane[] = [];

  constructor(ports: LanesPorts) {
    this.ports = ports;
    ports.page.store.subscribe((now, before) => {
      if (this.lanes.length > 0) this.hearPage(now, before);
    });
  }

  get apps(): readonly App[] {
    return this.lanes;
  }

  /** Shows these beside the run on screen, and no others. Those of another stage are left out. */
  show(systems: readonly Switched[]): void {
    const { page } = this.ports;
    const here = page.store.getState();
    const { engineRevision } = here.run;
    const wanted = (here.beat === null ? systems : [])
      .filter(({ run }) => onOneStage(run, here.run))
      .slice(0, COMPARED_MAX)
      .map(({ run, parked }) => ({ run: { ...run, engineRevision }, parked }));
    const before = this.lanes;
    for (const lane of before.slice(wanted.length)) lane.stop();
    this.lanes = wanted.map((system, i) => {
      const known = before[i];
      if (known && !isSameRun(known.run, system.run)) known.show(system);
      return known ?? this.open(system);
    });
    this.tell();
  }

  /** What the playhead must know of them. */
  limits(): Partial<Limits> {
    return {
      behind: this.lanes.some((lane) => lane.behind),
      ahead: (own) =>
        this.lanes.reduce((all, { outlook }) => (outlook ? together(all, outlook) : all), own),
    };
  }

  /** After the page's own run: the playhead has moved. */
  tick(elapsedMs: number): void {
    for (const lane of this.lanes) lane.tick(elapsedMs);
  }

  /**
   * The numbers of the systems in which a phone still waits for an answer, apart by spaces: one hand
   * acts on all or on none. Empty where there is only one; one that broke the engine holds up nobody.
   */
  waits(client: string): string {
    if (this.lanes.length === 0) return '';
    const isOpen = ({ store }: App): boolean =>
      store.getState().slice.phones.some((phone) => phone.client === client && isWaiting(phone));
    const systems = [this.ports.page, ...this.lanes.map((lane) => (lane.failed ? null : lane))];
    return systems.flatMap((app, index) => (app && isOpen(app) ? [index + 1] : [])).join(' ');
  }

  /** A hand is being tried in one of them, and will act on all or on none. */
  get trying(): boolean {
    return this.lanes.some((lane) => lane.asked);
  }

  /**
   * A hand that would change nothing in the run on screen may change something beside it; then it acts
   * on all. `otherwise`: nowhere. False when there is nobody to ask.
   */
  tries(hand: Hand | null, otherwise: () => void): boolean {
    if (this.lanes.length === 0 || hand?.kind === 'invoke') return false;
    this.ask(0, hand, otherwise);
    return true;
  }

  close(): void {
    for (const lane of this.lanes) lane.stop();
    this.lanes = [];
  }

  private ask(index: number, hand: Hand | null, otherwise: () => void): void {
    const lane = this.lanes[index];
    if (!lane) {
      otherwise();
      return;
    }
    if (lane.failed) {
      this.ask(index + 1, hand, otherwise);
      return;
    }
    const before = lane.run.interventions;
    lane.act(hand, (tape) => {
      if (!tape) {
        this.ask(index + 1, hand, otherwise);
        return;
      }
      const { run } = this.ports.page.store.getState();
      const { playhead } = tape;
      this.tell();
      this.ports.adopt(actsAfter(run.interventions, before, tape.run.interventions), playhead);
    });
  }

  private open(beginning: Switched): Lane {
    const { page, openLine, playhead } = this.ports;
    return new Lane(
      { page, openLine, playhead, actionsOf: (lane) => this.actionsOf(lane) },
      beginning,
    );
  }

  private tell(): void {
    this.ports.page.store.setState({ lanes: this.lanes.map((lane) => lane.run) });
  }

  private hearPage(now: State, before: State): void {
    if (now.beat !== null || !onOneStage(now.run, before.run)) {
      this.show([]);
      return;
    }
    if (now.run !== before.run) this.follow(before.run, now.run);
    for (const lane of this.lanes) {
      // There is one panel, whoever opened it.
      if (now.panel !== null && now.panel !== before.panel) lane.store.setState({ panel: null });
      lane.publish();
    }
  }

  private follow(before: Run, now: Run): void {
    let changed = false;
    for (const lane of this.lanes) {
      const { run, parked } = lane.store.getState();
      const next = followed(run, before, now);
      if (isSameRun(next, run)) continue;
      lane.show({ run: next, parked });
      changed = true;
    }
    if (changed) this.tell();
  }

  /** Its own rule and numbers, and panels about itself; all else is done to the page, and so to all. */
  private actionsOf(lane: Lane): Actions {
    const { actions } = this.ports.page;
    const change = (next: Switched): void => {
      if (!this.ports.runs(next.run)) {
        this.ports.page.store.setState({ notice: { key: 'cannotTune', parameters: {} } });
        return;
      }
      lane.show(next);
      this.tell();
    };
    const open = (panel: State['panel'], listed: readonly number[] = []): void => {
      actions.openPanel(isOfOneRun(panel) ? null : panel, listed);
      const own = isOfOneRun(panel) ? panel : null;
      lane.store.setState({ panel: own, listed });
    };
    return {
      ...actions,
      // Which rules stand beside is what comparing is: free in a run that was lent. Its numbers are not.
      setMode: (mode) => {
        const { run, parked, scenario } = lane.store.getState();
        change(switched(run, mode, parked, scenario.shown));
      },
      tune: (changes, mode) => {
        const { lock } = this.ports.page.store.getState();
        if (lock === 'none') {
          const state = lane.store.getState();
          change(tuned(state, changes, mode, state.scenario.shown));
        } else this.ports.page.store.setState({ notice: { key: 'locked', parameters: {} } });
      },
      openPanel: open,
      travel: (trip) =>
        trip.kind === 'readings' ? lane.wanted.change(trip) : actions.travel(trip),
      cannotOpen: () => {
        lane.store.setState({ panel: null });
        actions.cannotOpen();
      },
      inspect: (inspected) => {
        lane.store.setState({ inspected });
        open('inspector');
      },
      /** The way to the playhead is too long: without this run. */
      giveUp: () => {
        const others = this.lanes.filter((one) => one !== lane);
        actions.compare(others.map(({ store }) => store.getState()));
      },
      leaveMoment: () => {
        const { moment } = lane.store.getState();
        const { cameFrom } = this.ports.page.store.getState();
        lane.store.setState({ moment: null });
        if (cameFrom !== null) actions.look(cameFrom);
        if (moment?.resume === true) actions.play(true);
      },
    };
  }
}
