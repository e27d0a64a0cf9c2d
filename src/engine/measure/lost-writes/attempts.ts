/**
 * Distinguishes the attempts of a retried update. If the retry goes to another coordinator, that
 * coordinator does not know about the first attempt. It reads the key again, and writes a second
 * value under the same operation id.
 *
 * The ancestry graph (ancestry.ts) needs a separate version id for each attempt. The first attempt
 * keeps the operation's id. Each later attempt gets a new id, which is made unique by using a
 * client number that no real client has.
 */
import { OperationMap } from '../../history/by-operation.ts';
import { packOperationId } from '../../model.ts';
import type { ClientId, OperationId, Value, VersionId } from '../../model.ts';

export class UpdateAttempts {
  private readonly unusedClient: ClientId;
  /** The value that each attempt wrote. */
  private values = new OperationMap<Value>();
  private byOperation = new OperationMap<readonly VersionId[]>();
  private laterCount = 0;

  constructor(unusedClient: ClientId) {
    this.unusedClient = unusedClient;
  }

  clone(): UpdateAttempts {
    const copy = new UpdateAttempts(this.unusedClient);
    copy.values = this.values.clone();
    copy.byOperation = this.byOperation.clone();
    copy.laterCount = this.laterCount;
    return copy;
  }

  of(id: OperationId): readonly VersionId[] {
    return this.byOperation.get(id) ?? [id];
  }

  operationOf(version: VersionId): OperationId {
    return this.values.get(version)?.id ?? version;
  }

  /**
   * Returns the version id of the attempt that wrote `value`. Two attempts can write the same
   * amount, so the values are first compared by object identity. That works because replicas pass a
   * value on without copying it.
   */
  find(value: Value): VersionId {
    const all = this.byOperation.get(value.id);
    return (
      all?.find((attempt) => this.values.get(attempt) === value) ??
      all?.find((attempt) => this.values.get(attempt)?.data === value.data) ??
      value.id
    );
  }

  recordValue(version: VersionId, value: Value): void {
    this.values.set(version, value);
  }

  add(id: OperationId): VersionId {
    const version = packOperationId(this.unusedClient, this.laterCount++);
    this.byOperation.set(id, [...this.of(id), version]);
    return version;
  }
}
