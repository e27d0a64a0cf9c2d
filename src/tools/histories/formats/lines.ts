/**
 * Splits text that arrives in chunks into lines, and never buffers more than one line of the
 * maximum length.
 */
export class LineSplitter {
  private readonly maxLineLength: number;
  private partialLine = '';
  private tooLong = false;
  private isSplit = false;

  constructor(maxLineLength: number) {
    this.maxLineLength = maxLineLength;
  }

  /** Returns the newly completed lines, with null for each line that is too long. */
  push(text: string): (string | null)[] {
    // If the previous chunk ended with CR, skip a leading LF. The two are one CRLF that was split
    // across the chunks.
    const whole = this.isSplit && text.startsWith('\n') ? text.slice(1) : text;
    if (text !== '') this.isSplit = text.endsWith('\r');
    const parts = whole.split(/\r\n|\r|\n/);
    const last = parts.pop()!;
    const lines = parts.map((part) => this.complete(part));
    this.extend(last);
    return lines;
  }

  end(): (string | null)[] {
    return this.partialLine === '' && !this.tooLong ? [] : [this.complete('')];
  }

  private complete(part: string): string | null {
    this.extend(part);
    const line = this.tooLong ? null : this.partialLine;
    this.partialLine = '';
    this.tooLong = false;
    return line;
  }

  private extend(part: string): void {
    this.tooLong ||= this.partialLine.length + part.length > this.maxLineLength;
    this.partialLine = this.tooLong ? '' : this.partialLine + part;
  }
}
