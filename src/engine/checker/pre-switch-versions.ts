/**
 * Recognises versions written before a mode switch. A checker started at the switch never saw those writes, but a
 * partitioned replica may still return them.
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
   * Returns true if `version` predates the mode switch and has not been observed before, and
   * remembers that it has now been observed.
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
