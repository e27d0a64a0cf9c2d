/**
 * Decides how many background runs the device can afford. Browsers do not report battery saver mode, so it is
 * inferred from a low battery, the save-data flag and a halved frame rate.
 */

/** The parts of `navigator` used. The last two are Chromium-only; `getBattery` needs a secure origin. */
export interface Device {
  readonly hardwareConcurrency: number;
  readonly connection?: { readonly saveData?: boolean };
  readonly getBattery?: () => Promise<Battery>;
}

interface Battery {
  readonly charging: boolean;
  /** Charge level from 0 to 1. */
  readonly level: number;
}

/** Default threshold of Chrome's Energy Saver. */
const LOW_BATTERY = 0.2;
/**
 * Frame time above which the device counts as strained: between a normal frame (17 ms) and a power-saving or
 * overloaded one (33 ms).
 */
const SLOW_FRAME_MS = 25;
/** Weight of each frame in the moving average of frame time. */
const WEIGHT = 0.1;
/**
 * Heavy traffic threshold, in requests per simulated second. Light traffic is about 30 and uses a few percent of a
 * core.
 */
const HEAVY_RATE = 100;
/**
 * What a device needs for a first and a second background simulation: cores under `light` and `heavy` traffic, and a
 * history of at most `operations` (about 1 KB each).
 */
const NEEDS = [
  { light: 1, heavy: 2, operations: 70_000 },
  { light: 2, heavy: 4, operations: 35_000 },
] as const;

export class PowerBudget {
  private readonly device: Device;
  private battery: Battery | null = null;
  /**
   * Average frame time. It starts as slow, so that no background run begins before the battery query has had time
   * to finish.
   */
  private frameMs = 2 * SLOW_FRAME_MS;

  constructor(device: Device) {
    this.device = device;
    void this.askBattery();
  }

  frame(elapsedMs: number): void {
    this.frameMs += (elapsedMs - this.frameMs) * WEIGHT;
  }

  /** Number of background runs allowed, given the main run's operation count and rate per simulated second. */
  affords(operations: number, rate: number): number {
    if (this.saving) return 0;
    const traffic = rate > HEAVY_RATE ? 'heavy' : 'light';
    const cores = this.device.hardwareConcurrency;
    return NEEDS.filter((needs) => cores >= needs[traffic] && operations <= needs.operations)
      .length;
  }

  private get saving(): boolean {
    const { battery, device } = this;
    const isLow = battery !== null && !battery.charging && battery.level <= LOW_BATTERY;
    return isLow || device.connection?.saveData === true;
  }

  /** True while frames are slow. Background runs that the dashboard does not chart are paused meanwhile. */
  get strained(): boolean {
    return this.frameMs > SLOW_FRAME_MS;
  }

  private async askBattery(): Promise<void> {
    try {
      this.battery = (await this.device.getBattery?.()) ?? null;
    } catch {
      // getBattery is forbidden in cross-origin frames; the other signals still work.
    }
  }
}
