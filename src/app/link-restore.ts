/**
 * Shows the banner and the notices for a run that was opened from a share link, a file or storage.
 * Most notices must wait until the worker has replayed the run up to the link's time.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../engine/internal.ts';
import type { LinkContent } from '../formats/link/link.ts';
import { preferredLanguage } from './persistence/browser-language.ts';
import type { RunSession } from './run/session.ts';
import type { State } from './state/state.ts';
import { InterventionNotices } from './intervention-notices.ts';
import { SkippedRequestNotices } from './skipped-requests.ts';
import type { LinkNotices } from './roles.ts';
import type { LazyCodeLoader } from './lazy-code-loader.ts';

interface Parts {
  readonly store: StoreApi<State>;
  readonly session: RunSession;
  readonly lazyCode: LazyCodeLoader;
}

export class LinkNoticePresenter implements LinkNotices {
  private readonly store: StoreApi<State>;
  private readonly session: RunSession;
  private readonly lazyCode: LazyCodeLoader;
  private readonly skipped: SkippedRequestNotices;
  private readonly interventions: InterventionNotices;
  /** The share link being opened, and the run created from it. */
  private pending: { readonly link: LinkContent; readonly run: Run } | null = null;
  /** True if the run being loaded is the user's own, restored after a page reload. */
  private isReload = false;

  constructor({ store, session, lazyCode }: Parts) {
    this.store = store;
    this.session = session;
    this.lazyCode = lazyCode;
    this.skipped = new SkippedRequestNotices(store);
    this.interventions = new InterventionNotices(store);
  }

  setPending(link: LinkContent, run: Run): void {
    this.pending = { link, run };
    this.isReload = false;
    this.skipped.enable();
    this.interventions.reset();
    this.session.setFocus(link.shown);
  }

  /** Marks the run being loaded as the user's previous session, so that a "restored" notice is shown. */
  markRestored(): void {
    this.isReload = true;
  }

  /** Marks the run as shared by someone else, which shows a banner until the user presses play or dismisses it. */
  markShared(): void {
    this.store.setState({ sharedRun: this.pending?.run ?? null });
  }

  /** Sets the UI language from the browser's preferred `languages`, falling back to the share link's language. */
  applyLanguage(languages: readonly string[]): void {
    const language = preferredLanguage(languages) ?? this.pending?.link.language;
    if (language) this.store.setState({ language });
  }

  reset(): void {
    this.pending = null;
    this.skipped.reset();
  }

  /**
   * Finishes opening a share link once its run has been replayed. Warns if the replay differs from
   * what the sender saw, and starts playback if the link asks for it.
   */
  applyWhenLoaded(): void {
    const { store, session, pending } = this;
    // Wait until the worker is idle: while it is loading, the run summary still describes the previous run.
    if (!session.busy) this.skipped.notifyIfSkipped();
    if (!session.busy) this.interventions.showNewWarning();
    if (!pending || !session.isUpToDate) return;
    const { link, run } = pending;
    this.pending = null;
    const state = store.getState();
    // Compare the replay with the sender's result only if the run and playhead still match the share link.
    const matchesLink = state.run === run && session.playhead === link.playhead;
    const notice = matchesLink && this.lazyCode.getIfLoaded()?.replayMismatchNotice(link, state);
    // Do not replace the notice that offers to continue a lesson, because that offer is made only
    // once.
    if (notice && state.notice?.key !== 'unfinished') session.showNotice(notice);
    else if (matchesLink && this.isReload && !state.notice)
      session.showNotice({ key: 'restored', parameters: {} });
    // One of the notices above may have replaced a warning about an intervention. Forget which
    // warnings were reported, so that the replaced warning is shown again later.
    if (notice || this.isReload) this.interventions.reset();
    if (link.playing) store.setState({ playing: true });
  }
}
