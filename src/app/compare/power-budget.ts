/** Limits background simulation and redrawing to what the device can afford, judging by its battery, save-data flag and frame rate. */
import { HEAVY_REQUEST_RATE } from '../run/drawing-pace.ts';

/** A subset of `navigator`. `connection` and `getBattery` are Chromium-only, and `getBattery` needs a secure origin. */
export interface NavigatorWithPower {
  readonly hardwareConcurrency: number;
  readonly connection?: { readonly saveData?: boolean };
  readonly getBattery?: () => Promise<Battery>;
}

interface Battery {
  readonly charging: boolean;
  /** Charge level from 0 to 1. */
  readonly level: number;
}

/** The battery level that counts as low: the default threshold of Chrome's Energy Saver. */
const LOW_BATTERY = 0.2;
/**
 * An average frame time above this value means that the device is overloaded. The value is midway
 * between 60 fps (17 ms) and 30 fps (33 ms).
 */
const SLOW_FRAME_MS = 25;
/** The weight of each frame in the moving average of the frame time. */
const WEIGHT = 0.1;
/**
 * A frame that takes longer than this has missed two screen refreshes, and counts as a visible
 * stutter.
 */
const STUTTER_MS = 40;
/** The time constant for the exponential decay of `recentJerks`, the count of recent stutters. */
const STUTTER_DECAY_MS = 3000;
/**
 * The device counts as jerky above this number of recent stutters. A single cut or mode switch
 * causes fewer.
 */
const MAX_STUTTERS = 4;
/**
 * What a device needs in order to run background simulations. The first row is for one simulation,
 * and the second row is for two. `light` and `heavy` are the numbers of CPU cores needed under
 * light and heavy traffic. `operations` is the longest history allowed, and each operation takes
 * about 1 KB of memory.
 */
const REQUIREMENTS = [
  { light: 1, heavy: 2, operations: 70_000 },
  { light: 2, heavy: 4, operations: 35_000 },
] as const;

export class PowerBudget {
  private readonly device: NavigatorWithPower;
  private battery: Battery | null = null;
  /**
   * The moving average of the frame time. It starts high, so the device counts as overloaded for
   * the first few frames. This delays background simulations while the battery status is being
   * fetched.
   */
  private averageFrameMs = 2 * SLOW_FRAME_MS;
  private recentJerks = 0;

  constructor(device: NavigatorWithPower) {
    this.device = device;
    void this.askBattery();
  }

  recordFrame(elapsedMs: number): void {
    this.averageFrameMs += (elapsedMs - this.averageFrameMs) * WEIGHT;
    this.recentJerks *= Math.exp(-elapsedMs / STUTTER_DECAY_MS);
    if (elapsedMs > STUTTER_MS) this.recentJerks += 1;
  }

  /**
   * Returns how many background runs the device can afford. `operations` is the length of the
   * history, and `rate` is in operations per simulated second.
   */
  affordableRuns(operations: number, rate: number): number {
    if (this.isSavingPower) return 0;
    const traffic = rate > HEAVY_REQUEST_RATE ? 'heavy' : 'light';
    const cores = this.device.hardwareConcurrency;
    return REQUIREMENTS.filter((needs) => cores >= needs[traffic] && operations <= needs.operations)
      .length;
  }

  /**
   * True if the device has no core to spare. The main thread, the compositor and the displayed
   * run's worker each keep one core busy.
   */
  get hasFewCores(): boolean {
    return this.device.hardwareConcurrency < 4;
  }

  private get isSavingPower(): boolean {
    const { battery, device } = this;
    const isLow = battery !== null && !battery.charging && battery.level <= LOW_BATTERY;
    return isLow || device.connection?.saveData === true;
  }

  /** True while the frame rate is low, which shows that the device is overloaded. */
  get isOverloaded(): boolean {
    return this.averageFrameMs > SLOW_FRAME_MS;
  }

  /**
   * True while stutters (single long frames) keep occurring, even if the frames between them are
   * quick.
   */
  get isJerky(): boolean {
    return this.recentJerks > MAX_STUTTERS;
  }

  private async askBattery(): Promise<void> {
    try {
      this.battery = (await this.device.getBattery?.()) ?? null;
    } catch {
      // `getBattery` is forbidden in cross-origin frames. Ignore the error, since the battery status is optional.
    }
  }
}
