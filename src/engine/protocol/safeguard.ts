import type { ConsistencySettings } from './record.ts';

/**
 * Changes to a service's settings, as a map from each setting's path to its new value. A value of
 * null removes the setting.
 */
type SafeguardFields = Readonly<Record<string, string | number | boolean | null>>;

/**
 * A safety mechanism of a protocol, such as PreVote, that matters only during a fault. The user can
 * switch it off to see what it prevents.
 */
export interface Safeguard<Settings = never> {
  readonly id: string;
  /** Returns whether the safeguard is on, or null if it does not apply under these settings. */
  readonly isOn: (settings: Settings, levels: ConsistencySettings) => boolean | null;
  readonly on: (settings: Settings) => SafeguardFields;
  readonly off: (settings: Settings) => SafeguardFields;
  /** The bug that `off` injects, for a safeguard that no ordinary setting can switch off. */
  readonly bug?: string;
  /**
   * The ids of other safeguards that can compensate for this one. While they are on, switching this
   * safeguard off may do no visible harm.
   */
  readonly hiddenBy?: readonly string[];
  /**
   * How the real system handles this safeguard. `whose` names that system, such as etcd. `lacks` is
   * set if it has the safeguard off by default, and is the id of the matching entry in
   * upstream-defaults.ts.
   */
  readonly upstream: { readonly whose: string; readonly lacks?: string };
}
