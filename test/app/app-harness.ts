/** Runs the real store, worker code and engine in one process, with a test-driven clock. */
import { onTestFinished } from 'vitest';
import type { App } from '../../src/app/state/app.ts';
import { TRAFFIC_LEVEL_STORAGE_KEY } from '../../src/app/persistence/saved.ts';
import { createApp } from '../../src/app/create-app.ts';
import * as workshop from '../../src/app/lazy-code.ts';
import type { AppPorts } from '../../src/app/ports.ts';
import { pageInQuery, playgroundInQuery } from '../../src/app/state/destinations.ts';
import type { State } from '../../src/app/state/state.ts';
import { decodeLink, encodeLink } from '../../src/formats/link/link.ts';
import type { LinkContent } from '../../src/formats/link/link.ts';
import { installFeatures } from '../../src/ui/kit/registry.ts';
import { FEATURES } from '../../src/entries/features.ts';
import { openingScript } from '../../src/playground/opening/script.ts';
import { fakeEngine } from '../ports/engine.ts';
import type { EngineOptions, WorkerControls } from '../ports/engine.ts';
import { fakeStorage } from '../ports/storage.ts';

installFeatures(FEATURES);

export interface AppHarness extends WorkerControls {
  readonly app: App;
  readonly state: () => State;
  /** Runs one animation frame of `elapsedMs` and delivers the resulting messages. */
  readonly frame: (elapsedMs?: number) => void;
  readonly frames: (count: number, elapsedMs?: number) => void;
  /** Runs frames until `done` is true, and returns their total duration in ms. Throws if that exceeds `screenMs`. */
  readonly until: (done: (state: State) => boolean, screenMs?: number) => number;
  readonly saved: Map<string, string>;
  readonly tab: Map<string, string>;
  readonly address: { fragment: string; ownRunId: number | null | undefined };
}

export interface AppHarnessOptions extends EngineOptions {
  readonly saved?: Map<string, string>;
  readonly tab?: Map<string, string>;
  /** The address's query, such as `?learn`. */
  readonly search?: string;
  readonly fragment?: string;
  /** What the history entry holds beside the fragment, which a reload keeps. */
  readonly ownRunId?: number | null | undefined;
  /**
   * If true, runs outside the opening start with the relatives, as they do for real visitors. Off by
   * default.
   */
  readonly traffic?: boolean;
  readonly reducedMotion?: boolean;
  readonly languages?: readonly string[];
  readonly embedded?: boolean;
  readonly frameMs?: number;
  /** Device capabilities. If omitted, the app does not simulate other consistency modes in the background. */
  readonly device?: AppPorts['device'];
  /** Replaces the lazy-loaded features, to simulate slow loading. */
  readonly lazyFeatures?: AppPorts['lazyCode'];
}

export function openAppHarness(options: AppHarnessOptions = {}): AppHarness {
  const saved = options.saved ?? new Map<string, string>();
  const tab = options.tab ?? new Map<string, string>();
  if (options.traffic !== true) tab.set(TRAFFIC_LEVEL_STORAGE_KEY, 'off');
  const address = { fragment: options.fragment ?? '', ownRunId: options.ownRunId };
  const { search = '' } = options;
  const frameMs = options.frameMs ?? 16;
  const engine = fakeEngine(options);
  const ports: AppPorts = {
    openingScript,
    ...engine.ports,
    storage: fakeStorage(saved),
    tabStorage: fakeStorage(tab),
    address: {
      read: () => address.fragment,
      readOwnRunId: () => address.ownRunId,
      write: (fragment, ownRunId) => void Object.assign(address, { fragment, ownRunId }),
    },
    reducedMotion: options.reducedMotion ?? false,
    ...(options.languages && { languages: options.languages }),
    ...(options.device && { device: options.device }),
    embedded: options.embedded ?? new URLSearchParams(search).has('embed'),
    panel: pageInQuery(search),
    playground: playgroundInQuery(search),
    lazyCode: options.lazyFeatures ?? {
      getIfLoaded: () => workshop,
      load: () => Promise.resolve(workshop),
    },
  };

  const app = createApp(ports);
  app.start();

  const frame = (elapsedMs = frameMs): void => engine.frame(elapsedMs);
  const until = (done: (state: State) => boolean, screenMs = 60_000): number => {
    let shown = 0;
    while (!done(app.store.getState())) {
      if (shown > screenMs) throw new Error(`not reached within ${screenMs} ms on screen`);
      frame();
      shown += frameMs;
    }
    return shown;
  };

  return {
    app,
    state: () => app.store.getState(),
    frame,
    frames: (count, elapsedMs) => {
      for (let i = 0; i < count; i++) frame(elapsedMs);
    },
    until,
    saved,
    tab,
    address,
    ...engine.workers,
  };
}

/** Skips the opening and plays until a leader has been elected. */
export function freePlay(options: AppHarnessOptions = {}): AppHarness {
  const harness = openAppHarness(options);
  harness.app.actions.skipOpening();
  harness.app.actions.play(true);
  harness.until(({ playhead }) => playhead > 1_100_000);
  return harness;
}

/** Opens the app with reduced motion and skips the opening. Stops the app when the test ends. */
export function freshPlay(): AppHarness {
  const harness = openAppHarness({ reducedMotion: true });
  onTestFinished(() => harness.app.stop());
  harness.app.actions.skipOpening();
  harness.frames(20);
  return harness;
}

/** True once the displayed state has caught up with the playhead. */
export const isShown = ({ seekStatus, isSeeking, rewinding, summary, playhead }: State): boolean =>
  seekStatus === null && !isSeeking && !rewinding && summary.time === playhead;

export function fragmentOf(link: Parameters<typeof encodeLink>[0]): string {
  const encoded = encodeLink(link);
  if (!encoded.ok) throw new Error(encoded.problem.kind);
  return encoded.value;
}

/** Decodes the share link that the app currently offers. */
export function linkOf(
  { app }: AppHarness,
  choice: Parameters<App['actions']['link']>[0] = {},
): LinkContent {
  const decoded = decodeLink(app.actions.link(choice).fragment);
  if (!decoded.ok) throw new Error(decoded.problem.kind);
  return decoded.value;
}
