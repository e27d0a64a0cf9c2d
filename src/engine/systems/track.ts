/**
 * A client that travels in a straight line at a constant speed. Its workload writes the time (`writesTime`), so each
 * value stands for where it was at that time.
 */
export interface TrackSettings {
  readonly client: string;
  /** The client that reads the position. */
  readonly watcher: string;
  readonly fromSite: string;
  readonly toSite: string;
  /** In km/h. */
  readonly speed: number;
  /** Metres already travelled when the run starts. */
  readonly start?: number;
}
