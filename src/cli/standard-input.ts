import { readSync } from 'node:fs';

/** The argument that stands for standard input, and its name in messages. */
export const STDIN = { argument: '-', name: 'stdin' };

export const inputName = (path: string): string => (path === STDIN.argument ? STDIN.name : path);

const RETRY_MS = 10;

/** Reads standard input to its end. Returns null as soon as it exceeds `maxBytes`. */
export function readStandardInput(maxBytes: number): Uint8Array | null {
  const bytes = new Uint8Array(maxBytes + 1);
  let length = 0;
  while (length <= maxBytes) {
    const count = readSome(bytes.subarray(length));
    if (count === 0) return bytes.subarray(0, length);
    length += count;
  }
  return null;
}

function readSome(into: Uint8Array): number {
  for (;;) {
    try {
      return readSync(0, into);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      // A non-blocking pipe or terminal has nothing yet.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}
