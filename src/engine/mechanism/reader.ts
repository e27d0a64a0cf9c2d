/**
 * The entry point for mechanism views: the pictures that explain how a system works, such as its
 * queue, its logs or its load. `MechanismReader` turns a view's configuration (a `Mechanism`) and a
 * simulation into a snapshot, which is plain data that the UI draws.
 */

import type { Key } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { chainSnapshotOf } from './chain.ts';
import type { ChainSnapshot } from './chain.ts';
import { loadSnapshotOf } from './load.ts';
import type { LoadSnapshot } from './load.ts';
import { writeOrderSnapshotOf } from './order.ts';
import type { WriteOrderSnapshot } from './order.ts';
import { writeSpreadSnapshotOf } from './spread.ts';
import type { WriteSpreadSnapshot } from './spread.ts';
import { waitsSnapshotOf } from './waits.ts';
import type { WaitsSnapshot } from './waits.ts';
import { lanesSnapshotOf } from './lanes.ts';
import type { LanesSnapshot } from './lanes.ts';
import { writeCountSnapshotOf } from './log/count.ts';
import type { WriteCountSnapshot } from './log/count.ts';
import { termsSnapshotOf } from './log/terms.ts';
import type { TermsSnapshot } from './log/terms.ts';
import { writesSnapshotOf } from './log/writes.ts';
import type { WritesSnapshot } from './log/writes.ts';
import { queueSnapshotOf } from './queue.ts';
import type { QueueSnapshot } from './queue.ts';
import { diagramSnapshotOf, diagramForLanesView, sequenceSnapshotOf } from './sequence.ts';
import type { DiagramSnapshot, DiagramViewConfig } from './sequence.ts';
import type { Replay } from '../diagram/recording.ts';
import type { MechanismSource } from './source.ts';
import type { Mechanism } from './types.ts';
import { valuesSnapshotOf } from './values.ts';
import type { ValuesSnapshot } from './values.ts';

/** The data that a view draws at one point in time. Its size does not grow with the run. */
export type MechanismSnapshot =
  | ChainSnapshot
  | LoadSnapshot
  | WriteOrderSnapshot
  | WriteSpreadSnapshot
  | WaitsSnapshot
  | QueueSnapshot
  | WriteCountSnapshot
  | WritesSnapshot
  | LanesSnapshot
  | ValuesSnapshot
  | DiagramSnapshot
  | TermsSnapshot;

export interface MechanismQuery {
  readonly mechanism: Mechanism | DiagramViewConfig;
  readonly service: string;
  readonly key: Key;
  /** How many write columns fit side by side on the screen. */
  readonly columns?: number;
}

/**
 * Computes view snapshots for one run, and caches what it reads from the run's past. A run with
 * different interventions needs a new reader.
 */
export class MechanismReader {
  private readonly replay: Replay;
  /** A separate cache for each kind of view, since several views may be on screen at once. */
  private readonly caches = new Map<string, Map<string, unknown>>();

  constructor(replay: Replay) {
    this.replay = replay;
  }

  read(
    simulation: Simulation,
    { mechanism, service, key, columns }: MechanismQuery,
  ): MechanismSnapshot {
    const previous = this.caches.get(mechanism.view);
    const cache = new Map<string, unknown>();
    this.caches.set(mechanism.view, cache);
    const cached = <T>(name: string, compute: () => T): T => {
      const value = (previous?.get(name) as T | undefined) ?? compute();
      cache.set(name, value);
      return value;
    };
    const source: MechanismSource = { simulation, service, key, replay: this.replay, cached };
    if (mechanism.view === 'queue') return queueSnapshotOf(source, mechanism);
    if (mechanism.view === 'log')
      return (
        chainSnapshotOf(source) ??
        (mechanism.by === 'write' ? writesSnapshotOf(source, mechanism, columns) : null) ??
        writeCountSnapshotOf(source, mechanism)
      );
    if (mechanism.view === 'load') return loadSnapshotOf(source, mechanism);
    if (mechanism.view === 'order') return writeOrderSnapshotOf(source);
    if (mechanism.view === 'spread') return writeSpreadSnapshotOf(source, mechanism);
    if (mechanism.view === 'waits') return waitsSnapshotOf(source, mechanism);
    if (mechanism.view === 'values') return valuesSnapshotOf(source, mechanism);
    if (mechanism.view === 'sequence') return sequenceSnapshotOf(source, mechanism);
    if (mechanism.view === 'diagram') return diagramSnapshotOf(source, mechanism);
    if (mechanism.view === 'terms') return termsSnapshotOf(source, mechanism);
    return diagramForLanesView(source, mechanism) ?? lanesSnapshotOf(source, mechanism);
  }
}
