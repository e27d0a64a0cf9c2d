/**
 * The list of writes that were found to be lost.
 *
 * A loss may turn out to be temporary. An update can read a write just before every replica
 * overwrites that write. When the update is stored, the write's effect comes back. So a loss is
 * reported only after every update that was in progress on the same key has written its value or
 * ended. A reported loss can still be retracted later.
 */
import { OperationMap } from '../../history/by-operation.ts';
import { ChunkedList } from '../../history/chunked-list.ts';
import type { ReadonlyChunkedList } from '../../history/chunked-list.ts';
import type { Key, OperationId, Request, VersionId } from '../../model.ts';
import type { LostWrite } from '../measures.ts';

export class LostWriteList {
  private retractions = 0;
  private reported = new ChunkedList<LostWrite>();
  private firstReports = new ChunkedList<LostWrite>();
  private changedVersions = new ChunkedList<VersionId>();
  private listed = new OperationMap<boolean>();
  private retractedAfterReport = new OperationMap<true>();
  private unreported: { loss: LostWrite; waitsFor: readonly OperationId[] }[] = [];
  private byVersion = new OperationMap<LostWrite | null>();
  private cached: readonly LostWrite[] | null = null;
  /**
   * The updates that have neither written a value nor ended, each with its key. The key is null
   * until a coordinator has received the request.
   */
  private updates = new Map<OperationId, Key | null>();

  /** The first reported loss of each write, including the losses that were retracted later. */
  get found(): ReadonlyChunkedList<LostWrite> {
    return this.firstReports;
  }

  /**
   * A log of the changes to `current`: a write's id is appended whenever the write is added or
   * removed.
   */
  get changes(): ReadonlyChunkedList<VersionId> {
    return this.changedVersions;
  }

  get hasEverHadLoss(): boolean {
    return this.reported.length + this.unreported.length > 0;
  }

  /** The losses that have been reported and not retracted. */
  get current(): readonly LostWrite[] {
    const { items } = this.reported;
    if (this.retractions === 0) return items;
    return (this.cached ??= items.filter((loss) => this.stands(loss)));
  }

  has(version: VersionId): boolean {
    return Boolean(this.byVersion.get(version));
  }

  /**
   * Returns true if the write is in `current`. Unlike `has`, this is false for a loss that has not
   * been reported yet.
   */
  isListed(version: VersionId): boolean {
    return this.listed.get(version) === true;
  }

  onInvoked({ id, op }: Pick<Request, 'id' | 'op'>): void {
    if (op.f === 'update' || op.f === 'cas') this.updates.set(id, null);
  }

  onCoordinated(id: OperationId, key: Key): void {
    if (this.updates.has(id)) this.updates.set(id, key);
  }

  onWritten(version: VersionId): void {
    this.updates.delete(version);
  }

  onEnded(id: OperationId): void {
    if (this.updates.delete(id)) this.report();
  }

  add(loss: LostWrite): void {
    const waitsFor = [...this.updates].flatMap(([id, key]) => (key === loss.key ? id : []));
    this.unreported.push({ loss, waitsFor });
    this.byVersion.set(loss.version, loss);
  }

  /**
   * Reports each loss that is no longer waiting for an update on its key to finish. Losses are
   * reported in the order in which they happened, so a waiting loss also holds back all later
   * losses.
   */
  report(): void {
    if (this.unreported.length === 0) return;
    const waiting = this.unreported.findIndex(({ waitsFor }) =>
      waitsFor.some((id) => this.updates.has(id)),
    );
    for (const { loss } of this.unreported.splice(0, waiting < 0 ? Infinity : waiting)) {
      if (!this.stands(loss)) continue;
      this.reported.push(loss);
      this.setListed(loss.version, true);
      if (!this.retractedAfterReport.get(loss.version)) this.firstReports.push(loss);
      this.cached = null;
    }
  }

  clone(): LostWriteList {
    const copy = new LostWriteList();
    copy.retractions = this.retractions;
    copy.reported = this.reported.clone();
    copy.firstReports = this.firstReports.clone();
    copy.retractedAfterReport = this.retractedAfterReport.clone();
    copy.changedVersions = this.changedVersions.clone();
    copy.listed = this.listed.clone();
    copy.unreported = this.unreported.slice();
    copy.byVersion = this.byVersion.clone();
    copy.cached = this.cached;
    copy.updates = new Map(this.updates);
    return copy;
  }

  retract(version: VersionId): void {
    const loss = this.byVersion.get(version);
    if (!this.unreported.some((entry) => entry.loss === loss))
      this.retractedAfterReport.set(version, true);
    if (this.isListed(version)) this.setListed(version, false);
    this.byVersion.set(version, null);
    this.retractions++;
    this.cached = null;
  }

  private setListed(version: VersionId, isListed: boolean): void {
    this.listed.set(version, isListed);
    this.changedVersions.push(version);
  }

  /** Returns true unless the loss has been retracted. */
  private stands(loss: LostWrite): boolean {
    return this.byVersion.get(loss.version) === loss;
  }
}
