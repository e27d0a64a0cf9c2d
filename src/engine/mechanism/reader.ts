import type { Key } from '../model.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { chainOf } from './chain.ts';
import type { ChainSnapshot } from './chain.ts';
import { loadOf } from './load.ts';
import type { LoadSnapshot } from './load.ts';
import { orderOf } from './order.ts';
import type { OrderSnapshot } from './order.ts';
import { spreadOf } from './spread.ts';
import type { SpreadSnapshot } from './spread.ts';
import { waitsOf } from './waits.ts';
import type { WaitsSnapshot } from './waits.ts';
import { lanesOf } from './lanes.ts';
import type { LanesSnapshot } from './lanes.ts';
import { countOf } from './log/count.ts';
import type { CountSnapshot } from './log/count.ts';
import { termsOf } from './log/terms.ts';
import type { TermsSnapshot } from './log/terms.ts';
import { writesOf } from './log/writes.ts';
import type { WritesSnapshot } from './log/writes.ts';
import { queueOf } from './queue.ts';
import type { QueueSnapshot } from './queue.ts';
import { diagramViewOf, followedIn, sequenceOf } from './sequence.ts';
import type { DiagramSnapshot, DiagramView } from './sequence.ts';
import type { Replay } from '../diagram/recording.ts';
import type { MechanismSource } from './source.ts';
import type { Mechanism } from './types.ts';
import { valuesOf } from './values.ts';
import type { ValuesSnapshot } from './values.ts';

/** What a view draws at one moment. Its size does not grow with the run. */
export type MechanismSnapshot =
  | ChainSnapshot
  | LoadSnapshot
  | OrderSnapshot
  | SpreadSnapshot
  | WaitsSnapshot
  | QueueSnapshot
  | CountSnapshot
  | WritesSnapshot
  | LanesSnapshot
  | ValuesSnapshot
  | DiagramSnapshot
  | TermsSnapshot;

export interface MechanismQuery {
  readonly mechanism: Mechanism | DiagramView;
  readonly service: string;
  readonly key: Key;
  /** How many writes fit side by side. */
  readonly columns?: number;
}

/** Takes snapshots of one run. A run with other interventions needs a new reader. */
export class MechanismReader {
  private readonly replay: Replay;
  /** By view, since several may be on screen. */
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
    if (mechanism.view === 'queue') return queueOf(source, mechanism);
    if (mechanism.view === 'log')
      return (
        chainOf(source) ??
        (mechanism.by === 'write' ? writesOf(source, mechanism, columns) : null) ??
        countOf(source, mechanism)
      );
    if (mechanism.view === 'load') return loadOf(source, mechanism);
    if (mechanism.view === 'order') return orderOf(source);
    if (mechanism.view === 'spread') return spreadOf(source, mechanism);
    if (mechanism.view === 'waits') return waitsOf(source, mechanism);
    if (mechanism.view === 'values') return valuesOf(source, mechanism);
    if (mechanism.view === 'sequence') return sequenceOf(source, mechanism);
    if (mechanism.view === 'diagram') return diagramViewOf(source, mechanism);
    if (mechanism.view === 'terms') return termsOf(source, mechanism);
    return followedIn(source, mechanism) ?? lanesOf(source, mechanism);
  }
}
