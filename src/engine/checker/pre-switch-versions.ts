/**
 * For a checker that starts at a switch of consistency mode: recognises versions written before the switch. The checker
 * never saw those writes, but a partitioned replica may still return them.
 */
import { clientOf } from '../model.ts';
import type { ClientId, VersionId } from '../model.ts';

export class PreSwitchVersions {
  /** Each client's first version id after the mode switch. Its versions with lower ids predate the switch. */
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
