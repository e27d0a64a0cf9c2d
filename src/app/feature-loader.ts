/** Runs callbacks that need the lazy-loaded features: at once if those are loaded, otherwise after the download. */
import type { LazyModule } from './lazy-module.ts';
import type { LazyFeatures } from './lazy-features.ts';

export class FeatureLoader {
  private readonly late: LazyModule<LazyFeatures>;
  private readonly failed: () => void;

  constructor(late: LazyModule<LazyFeatures>, failed: () => void) {
    this.late = late;
    this.failed = failed;
  }

  readonly now = (): LazyFeatures | null => this.late.now();

  with(then: (features: LazyFeatures) => void, otherwise?: () => void): void {
    const here = this.now();
    if (here) then(here);
    else void this.fetch().then((loaded) => (loaded ? then(loaded) : otherwise?.()));
  }

  async fetch(): Promise<LazyFeatures | null> {
    try {
      return await this.late.load();
    } catch {
      this.failed();
      return null;
    }
  }
}
