/**
 * A client that moves in a straight line at constant speed, and regularly reports its position. The
 * value that it writes is just the current time. The route and the speed are known, so that time
 * determines the position.
 */
export interface TrackSettings {
  readonly client: string;
  /** The client that tracks `client` by reading its position reports. */
  readonly watcher: string;
  readonly fromSite: string;
  readonly toSite: string;
  /** The client's speed in km/h. */
  readonly speed: number;
  /** The distance in metres that the moving client has already travelled when the run starts. */
  readonly start?: number;
}
