/**
 * Reads the flat list of integers in a share link from start to end. Reading past the end, or
 * reading an index that matches no id, sets `isCorrupt` instead of throwing.
 */
export class PackedNumberReader {
  isCorrupt = false;
  private offset = 0;
  private readonly numbers: readonly number[];

  constructor(numbers: readonly number[]) {
    this.numbers = numbers;
  }

  get done(): boolean {
    return this.offset >= this.numbers.length;
  }

  next(): number {
    const value = this.numbers[this.offset++];
    if (value === undefined) this.isCorrupt = true;
    return value ?? 0;
  }

  /** Reads the next `count` numbers. Checks `count` first, since a corrupt share link could make it huge. */
  nextNumbers(count: number): number[] {
    const left = this.numbers.length - this.offset;
    if (!Number.isInteger(count) || count < 0 || count > left) {
      this.isCorrupt = true;
      return [];
    }
    this.offset += count;
    return this.numbers.slice(this.offset - count, this.offset);
  }

  text(): string {
    return this.nextNumbers(this.next())
      .map((unit) => String.fromCharCode(unit))
      .join('');
  }

  idOf(list: readonly { readonly id: string }[]): string {
    const item = list[this.next()];
    if (item === undefined) this.isCorrupt = true;
    return item?.id ?? '';
  }

  idsOf(list: readonly { readonly id: string }[]): string[] {
    return this.idsAt(this.next(), list);
  }

  idsAt(count: number, list: readonly { readonly id: string }[]): string[] {
    const positions = this.nextNumbers(count);
    if (positions.some((position) => list[position] === undefined)) this.isCorrupt = true;
    return this.isCorrupt ? [] : positions.map((position) => list[position]!.id);
  }
}
