/** Gives access to `lazy-code.ts`, the part of the app that is downloaded on demand. */
import type { LazyCode } from './lazy-code.ts';
import type { AppPorts } from './ports.ts';
import type { RunSession } from './run/session.ts';

interface Parts {
  readonly ports: Pick<AppPorts, 'lazyCode'>;
  readonly session: Pick<RunSession, 'showNotice'>;
}

export class LazyCodeLoader {
  private readonly app: Parts;

  constructor(app: Parts) {
    this.app = app;
  }

  readonly getIfLoaded = (): LazyCode | null => this.app.ports.lazyCode.getIfLoaded();

  /**
   * Calls `then` with the lazy-loaded code: at once if the code is loaded, and otherwise after the
   * download. Calls `otherwise` if the download fails.
   */
  whenLoaded(then: (code: LazyCode) => void, otherwise?: () => void): void {
    const code = this.getIfLoaded();
    if (code) then(code);
    else void this.fetch().then((loaded) => (loaded ? then(loaded) : otherwise?.()));
  }

  /** Downloads the code. If the download fails, shows a notice and returns null. */
  async fetch(): Promise<LazyCode | null> {
    try {
      return await this.app.ports.lazyCode.load();
    } catch {
      this.app.session.showNotice({ key: 'notFetched', parameters: {} });
      return null;
    }
  }
}
