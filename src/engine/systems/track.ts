/**
 * A moving client, travelling in a straight line at constant speed. Its workload writes timestamps (`writesTime`), each
 * of which maps to its position at that time.
 */
export interface TrackSettings {
  readonly client: string;
  /** The client that reads the position. */
  readonly watcher: string;
  readonly fromSite: string;
  readonly toSite: string;
  /** The client's speed in km/h. */
  readonly speed: number;
  /** Metres already travelled when the run starts. */
  readonly start?: number;
}
