/** A client moving in a straight line at constant speed. It writes timestamps, which map to positions. */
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
