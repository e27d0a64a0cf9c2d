/**
 * Recognises versions that were written before a service switched to another replication mode. A
 * checker that starts at the switch has never seen those writes, but a partitioned replica may
 * still return them.
 */
import { clientOf } from '../model.ts';
import type { ClientId, VersionId } from '../model.ts';

export class PreSwitchVersions {
  /** For each client, the id of its first version after the mode switch. Lower ids predate the switch. */
  private readonly firstVersionAfterSwitch = new Map<ClientId, VersionId>();
  private readonly observedVersions = new Set<VersionId>();

  recordWrite(version: VersionId): void {
    const client = clientOf(version);
    if (!this.firstVersionAfterSwitch.has(client))
      this.firstVersionAfterSwitch.set(client, version);
  }

  /**
   * Returns true if `version` was written before the mode switch and is observed here for the first
   * time. Later calls for the same version return false.
   */
  isFirstSighting(version: VersionId): boolean {
    const first = this.firstVersionAfterSwitch.get(clientOf(version)) ?? Infinity;
    if (version >= first || this.observedVersions.has(version)) return false;
    this.observedVersions.add(version);
    return true;
  }

  clone(): PreSwitchVersions {
    const copy = new PreSwitchVersions();
    for (const [client, version] of this.firstVersionAfterSwitch)
      copy.firstVersionAfterSwitch.set(client, version);
    for (const version of this.observedVersions) copy.observedVersions.add(version);
    return copy;
  }
}
