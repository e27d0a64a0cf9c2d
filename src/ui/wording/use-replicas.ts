/**
 * A hook that returns the latest replica states for the map's labels. It re-renders on store updates, not on every
 * frame.
 */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { App, ReplicaFrame } from '../../app/state/app.ts';

const NONE: readonly ReplicaFrame[] = [];

const same = (a: readonly ReplicaFrame[], b: readonly ReplicaFrame[]): boolean =>
  a.length === b.length &&
  a.every((replica, i) => {
    const other = b[i];
    return (
      other !== undefined &&
      replica.value === other.value &&
      replica.stale === other.stale &&
      replica.up === other.up &&
      replica.paused === other.paused &&
      replica.role === other.role &&
      replica.term === other.term
    );
  });

/** Returns the replicas' latest states, without re-rendering on every animation frame. */
export function useReplicaFrames(app: App): readonly ReplicaFrame[] {
  const [shown, setShown] = useState(() => app.frame()?.replicas ?? NONE);
  useEffect(() => {
    let latest = shown;
    const unsubscribeStore = app.store.subscribe(() => setShown(latest));
    const stop = app.onFrame((frame) => {
      if (same(frame.replicas, latest)) return;
      const first = latest === NONE;
      latest = frame.replicas;
      // Render the first frame synchronously, or the value labels would appear late.
      if (first) flushSync(() => setShown(latest));
    });
    return () => {
      stop();
      unsubscribeStore();
    };
    // `shown` is not a dependency: it only initialises `latest`, and the subscription lasts as long as the app.
    // oxlint-disable-next-line react/exhaustive-deps, react/exhaustive-effect-dependencies
  }, [app]);
  return shown;
}
