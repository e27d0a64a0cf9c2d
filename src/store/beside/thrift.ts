/**
 * Whether the device can spare a processor for work that nobody has asked for. No browser says that a battery
 * saver is on, so its signs are read: a low battery, a wish to save data, and frames at half the usual rate.
 */

/** What is read of `navigator`. Only Chromium has the last two, and `getBattery` only on a secure origin. */
export interface Device {
  readonly hardwareConcurrency: number;
  readonly connection?: { readonly saveData?: boolean };
  readonly getBattery?: () => Promise<Battery>;
}

/** The browser keeps both up to date. */
interface Battery {
  readonly charging: boolean;
  /** From 0 to 1. */
  readonly level: number;
}

/** Where Chrome's Energy Saver begins by default. */
const LOW_BATTERY = 0.2;
/** Between the 17 ms of a usual screen and the 33 ms of one that saves power, or of a page that is too busy. */
const SLOW_FRAME_MS = 25;
/** One late frame moves the mean by this share. */
const WEIGHT = 0.1;

export class Thrift {
  private readonly device: Device;
  private battery: Battery | null = null;
  /** Frames have yet to prove prompt; meanwhile the battery is asked. */
  private frameMs = 2 * SLOW_FRAME_MS;

  constructor(device: Device) {
    this.device = device;
    void this.askBattery();
  }

  /** An animation frame came, so long after the one before. */
  frame(elapsedMs: number): void {
    this.frameMs += (elapsedMs - this.frameMs) * WEIGHT;
  }

  /** For as long as this holds, nothing is foreseen. */
  get saving(): boolean {
    const { battery, device } = this;
    const isLow = battery !== null && !battery.charging && battery.level <= LOW_BATTERY;
    return isLow || device.connection?.saveData === true || device.hardwareConcurrency < 2;
  }

  /** For as long as this holds, what was foreseen waits. */
  get strained(): boolean {
    return this.frameMs > SLOW_FRAME_MS;
  }

  private async askBattery(): Promise<void> {
    try {
      this.battery = (await this.device.getBattery?.()) ?? null;
    } catch {
      // Within another site's page it is forbidden: the other signs remain.
    }
  }
}
