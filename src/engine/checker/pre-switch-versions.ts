/**
 * Recognises versions written before a mode switch. A checker started at the switch never saw those writes, but a
 * partitioned replica may still return them.
 */
import { clientOf } from '../model.ts';
import type { ClientId, VersionId } from '../model.ts';

export class PreSwitchVersions {
  /** For each client, the id of its first version after the mode switch. Lower ids predate the switch. */
  private readonly first = new Map<ClientId, VersionId>();
  private readonly seen = new Set<VersionId>();

  made(version: VersionId): void {
    const client = clientOf(version);
    if (!this.first.has(client)) this.first.set(client, version);
  }

  /** True if `version` predates the mode switch and has not been observed before. */
  appears(version: VersionId): boolean {
    const first = this.first.get(clientOf(version)) ?? Infinity;
    if (version >= first || this.seen.has(version)) return false;
    this.seen.add(version);
    return true;
  }

  clone(): PreSwitchVersions {
    const copy = new PreSwitchVersions();
    for (const [client, version] of this.first) copy.first.set(client, version);
    for (const version of this.seen) copy.seen.add(version);
    return copy;
  }
}
