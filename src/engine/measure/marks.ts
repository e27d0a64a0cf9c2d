const CHUNK_BITS = 11;
const CHUNK = 1 << CHUNK_BITS;

/**
 * Stores one byte of flags (`MARK`) for each operation in the history. Clones share their chunks of
 * bytes, which are copied on write.
 */
export class OperationFlags {
  private length = 0;
  private chunks: Uint8Array[] = [];
  /** For each chunk, true if no clone shares it, so that it can be written in place. */
  private ownsChunk: boolean[] = [];

  /** A snapshot of each operation's flag bits (`MARK`), indexed by position in the history. */
  get flagsSnapshot(): Uint8Array {
    const bytes = new Uint8Array(this.length);
    this.chunks.forEach((chunk, i) =>
      bytes.set(chunk.subarray(0, this.length - i * CHUNK), i * CHUNK),
    );
    return bytes;
  }

  addOperation(): void {
    if (this.length++ % CHUNK > 0) return;
    this.ownsChunk[this.chunks.length] = true;
    this.chunks.push(new Uint8Array(CHUNK));
  }

  add(position: number, marks: number): void {
    const { chunks, ownsChunk } = this;
    const chunk = position >> CHUNK_BITS;
    if (!ownsChunk[chunk]) {
      chunks[chunk] = chunks[chunk]!.slice();
      ownsChunk[chunk] = true;
    }
    chunks[chunk]![position & (CHUNK - 1)]! |= marks;
  }

  clone(): OperationFlags {
    const copy = new OperationFlags();
    copy.length = this.length;
    copy.chunks = this.chunks.slice();
    copy.ownsChunk = this.ownsChunk.fill(false).slice();
    return copy;
  }
}
