/** The names under which five members of `Simulation` were released. */
import type { OperationRecord } from '../history/history.ts';
import type { Content, Key } from '../model.ts';
import type { ReadWriteAbility } from '../protocol/record.ts';
import type { ReplicaReadStatus } from './read-availability.ts';

type Statuses = readonly (ReplicaReadStatus | null)[];
type Abilities = readonly ReadWriteAbility[] | null;

export abstract class DeprecatedNames {
  abstract readonly manualOperations: readonly OperationRecord[];
  abstract readStatuses(service: string, key: Key): Statuses;
  abstract initialContent(service: string, key: Key): Content;
  abstract replicaHosts(service: string, key: Key): readonly string[];
  abstract abilities(service: string, key: Key, joined: readonly string[]): Abilities;

  /** @deprecated Use `manualOperations`. */
  get hands(): readonly OperationRecord[] {
    return this.manualOperations;
  }

  /** @deprecated Use `readStatuses`. */
  looks(service: string, key: Key): Statuses {
    return this.readStatuses(service, key);
  }

  /** @deprecated Use `initialContent`. */
  begins(service: string, key: Key): Content {
    return this.initialContent(service, key);
  }

  /** @deprecated Use `replicaHosts`. */
  keepers(service: string, key: Key): readonly string[] {
    return this.replicaHosts(service, key);
  }

  /** @deprecated Use `abilities`. */
  powers(service: string, key: Key, joined: readonly string[]): Abilities {
    return this.abilities(service, key, joined);
  }
}
