/** A link on its way to its moment on screen, and what is said of it there. */
import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../engine/index.ts';
import type { Link } from '../../share/link.ts';
import { spokenBy } from '../files/spoken.ts';
import { CURTAIN } from '../run/first-run.ts';
import type { Session } from '../run/session.ts';
import type { State } from '../state/state.ts';
import { SkippedRequests } from './skipped-requests.ts';
import type { Workshop } from './workshop.ts';

export class Arrival {
  private readonly store: StoreApi<State>;
  private readonly session: Session;
  private readonly workshop: () => Workshop | null;
  private readonly skipped: SkippedRequests;
  /** With the run that was made of it. */
  private pending: { readonly link: Link; readonly run: Run } | null = null;
  /** It is where somebody was before a reload. */
  private returns = false;

  constructor(store: StoreApi<State>, session: Session, workshop: () => Workshop | null) {
    this.store = store;
    this.session = session;
    this.workshop = workshop;
    this.skipped = new SkippedRequests(store);
  }

  expect(link: Link, run: Run): void {
    this.pending = { link, run };
    this.returns = false;
    this.skipped.expect();
    this.session.lookAt(link.shown);
  }

  /** What is expected is where somebody was before a reload: to be said once they are there. */
  isReturn(): void {
    this.returns = true;
  }

  /** Somebody else made it: it is said what it is, until it is played from its start or closed. */
  isSent(): void {
    this.store.setState({ sent: this.pending?.run ?? null });
  }

  /**
   * Its reader's language, as the browser knows it, goes before its sender's. Within an article none is given:
   * there it speaks as its author does.
   */
  speak(languages: readonly string[]): void {
    const language = spokenBy(languages) ?? this.pending?.link.language;
    if (language) this.store.setState({ language });
  }

  playSent(play: boolean): void {
    const { store, session } = this;
    if (play) session.seek(this.workshop()?.storyStart(store.getState()) ?? CURTAIN);
    store.setState({ sent: null, ...(play && { playing: true }) });
  }

  /** Another run is wanted. */
  forget(): void {
    this.pending = null;
    this.skipped.forget();
  }

  /** Once its moment is on screen: says so if it is not exactly what was sent, and plays on. */
  check(): void {
    const { store, session, pending } = this;
    // Until it is loaded, the slice is that of the run before.
    if (!session.busy) this.skipped.check();
    if (!pending || !session.settled) return;
    const { link, run } = pending;
    this.pending = null;
    const state = store.getState();
    // Somebody may have looked elsewhere or changed it on the way: that is not what was sent.
    const sent = state.run === run && session.playhead === link.playhead;
    const notice = sent && this.workshop()?.replayNotice(link, state);
    if (notice) session.say(notice);
    else if (sent && this.returns) session.say({ key: 'restored', parameters: {} });
    if (link.playing) store.setState({ playing: true });
  }
}
