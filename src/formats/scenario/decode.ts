/** Decodes bytes to text, detecting the encoding. It never throws: a binary file yields garbage that parsers reject. */
export function decoded(bytes: Uint8Array): string {
  const wide = wideEncoding(bytes);
  if (wide !== null) return new TextDecoder(wide).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    // Not valid UTF-8: fall back to Windows-1252, in which every byte is a character.
    return withWindows(new TextDecoder('windows-1252').decode(bytes));
  }
}

const withWindows = (text: string): string =>
  text.replace(/[\u0080-\u009f]/g, (letter) => WINDOWS.charAt(letter.charCodeAt(0) - 0x80));

/** Decodes a file's bytes to text, one chunk at a time. The encoding is detected from the first chunk. */
export class StreamingDecoder {
  private decoder: InstanceType<typeof TextDecoder> | null = null;
  private isWindows1252 = false;

  push(bytes: Uint8Array): string {
    this.decoder ??= this.decoderFor(bytes);
    return this.read(this.decoder.decode(bytes, { stream: true }));
  }

  end(): string {
    return this.read(this.decoder?.decode() ?? '');
  }

  private decoderFor(bytes: Uint8Array): InstanceType<typeof TextDecoder> {
    const wide = wideEncoding(bytes);
    if (wide !== null) return new TextDecoder(wide);
    try {
      // Test for valid UTF-8. `stream` tolerates a chunk that ends in the middle of a character.
      new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: true });
      return new TextDecoder('utf-8');
    } catch {
      this.isWindows1252 = true;
      return new TextDecoder('windows-1252');
    }
  }

  private read(text: string): string {
    return this.isWindows1252 ? withWindows(text) : text;
  }
}

/** The Windows-1252 characters for bytes 0x80 to 0x9F. Node 20 decodes these bytes as control characters. */
const WINDOWS = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';

/** Detects UTF-16 by its BOM or, since JSON starts with an ASCII character, by a zero byte. */
function wideEncoding([first, second]: Uint8Array): string | null {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return null;
}
