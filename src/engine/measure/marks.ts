const CHUNK_BITS = 11;
const CHUNK = 1 << CHUNK_BITS;

export class OperationMarks {
  private length = 0;
  private chunks: Uint8Array[] = [];
  /** For each chunk, true if no clone shares it, so that it can be written in place. */
  private owns: boolean[] = [];

  /** A snapshot of each operation's flag bits (`MARK`), indexed by position in the history. */
  get bytes(): Uint8Array {
    const bytes = new Uint8Array(this.length);
    this.chunks.forEach((chunk, i) =>
      bytes.set(chunk.subarray(0, this.length - i * CHUNK), i * CHUNK),
    );
    return bytes;
  }

  began(): void {
    if (this.length++ % CHUNK > 0) return;
    this.owns[this.chunks.length] = true;
    this.chunks.push(new Uint8Array(CHUNK));
  }

  add(position: number, marks: number): void {
    const { chunks, owns } = this;
    const chunk = position >> CHUNK_BITS;
    if (!owns[chunk]) {
      chunks[chunk] = chunks[chunk]!.slice();
      owns[chunk] = true;
    }
    chunks[chunk]![position & (CHUNK - 1)]! |= marks;
  }

  clone(): OperationMarks {
    const copy = new OperationMarks();
    copy.length = this.length;
    copy.chunks = this.chunks.slice();
    copy.owns = this.owns.fill(false).slice();
    return copy;
  }
}
