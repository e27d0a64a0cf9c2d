/** What the measures say of each operation, as `MARK` bits: kept as the history grows. */

const CHUNK_BITS = 11;
const CHUNK = 1 << CHUNK_BITS;

export class Marks {
  private length = 0;
  private chunks: Uint8Array[] = [];
  /** Whether a chunk may be written in place: no clone has it. */
  private owns: boolean[] = [];

  /** By position in the history; a snapshot. */
  get bytes(): Uint8Array {
    const bytes = new Uint8Array(this.length);
    this.chunks.forEach((chunk, i) =>
      bytes.set(chunk.subarray(0, this.length - i * CHUNK), i * CHUNK),
    );
    return bytes;
  }

  /** The next operation of the history was invoked. */
  began(): void {
    if (this.length++ % CHUNK > 0) return;
    this.owns[this.chunks.length] = true;
    this.chunks.push(new Uint8Array(CHUNK));
  }

  /** `position`: of the operation in the history. */
  add(position: number, marks: number): void {
    const { chunks, owns } = this;
    const chunk = position >> CHUNK_BITS;
    if (!owns[chunk]) {
      chunks[chunk] = chunks[chunk]!.slice();
      owns[chunk] = true;
    }
    chunks[chunk]![position & (CHUNK - 1)]! |= marks;
  }

  clone(): Marks {
    const copy = new Marks();
    copy.length = this.length;
    copy.chunks = this.chunks.slice();
    copy.owns = this.owns.fill(false).slice();
    return copy;
  }
}
