/**
 * Tracks the writes that may be lost: confirmed writes that no live replica includes, but that are
 * not yet known to be lost. A partition can leave hundreds of these "suspects". So a suspect is
 * checked again only when it is marked as due, after an event that could affect it.
 */
import type { Key, VersionId } from '../../model.ts';

export class SuspectedLosses {
  private byKey = new Map<Key, Set<VersionId>>();
  private due = new Set<VersionId>();

  clone(): SuspectedLosses {
    const copy = new SuspectedLosses();
    for (const [key, versions] of this.byKey) copy.byKey.set(key, new Set(versions));
    copy.due = new Set(this.due);
    return copy;
  }

  get isEmpty(): boolean {
    return this.byKey.size === 0;
  }

  get isAnyDue(): boolean {
    return this.due.size > 0;
  }

  of(key: Key): ReadonlySet<VersionId> | undefined {
    return this.byKey.get(key);
  }

  has(version: VersionId, key: Key): boolean {
    return this.byKey.get(key)?.has(version) === true;
  }

  add(version: VersionId, key: Key): void {
    const known = this.byKey.get(key);
    if (known) known.add(version);
    else this.byKey.set(key, new Set([version]));
    this.due.add(version);
  }

  remove(version: VersionId, key: Key): void {
    const known = this.byKey.get(key);
    known?.delete(version);
    this.due.delete(version);
    if (known?.size === 0) this.byKey.delete(key);
  }

  recheck(version: VersionId): void {
    this.due.add(version);
  }

  recheckKey(key: Key): void {
    for (const version of this.byKey.get(key) ?? []) this.due.add(version);
  }

  recheckAll(): void {
    for (const key of this.byKey.keys()) this.recheckKey(key);
  }

  takeDue(): VersionId[] {
    const due = [...this.due];
    this.due.clear();
    return due;
  }
}
