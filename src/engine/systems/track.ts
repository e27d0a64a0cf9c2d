/**
 * A client that moves in a straight line at constant speed, and regularly reports its position.
 * Each report stores only the current time, from which the position follows, given the route and
 * the speed.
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
