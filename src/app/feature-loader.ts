/** Runs callbacks that need the lazy-loaded features: at once if those are loaded, otherwise after the download. */
import type { LazyModule } from './lazy-module.ts';
import type { LazyFeatures } from './lazy-features.ts';

export class FeatureLoader {
  private readonly lazyModule: LazyModule<LazyFeatures>;
  private readonly onError: () => void;

  constructor(late: LazyModule<LazyFeatures>, failed: () => void) {
    this.lazyModule = late;
    this.onError = failed;
  }

  readonly getIfLoaded = (): LazyFeatures | null => this.lazyModule.getIfLoaded();

  whenLoaded(then: (features: LazyFeatures) => void, otherwise?: () => void): void {
    const here = this.getIfLoaded();
    if (here) then(here);
    else void this.fetch().then((loaded) => (loaded ? then(loaded) : otherwise?.()));
  }

  async fetch(): Promise<LazyFeatures | null> {
    try {
      return await this.lazyModule.load();
    } catch {
      this.onError();
      return null;
    }
  }
}
