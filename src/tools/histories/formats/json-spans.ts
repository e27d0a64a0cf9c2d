/**
 * Finds where the lists and objects in a JSON text begin and end, without parsing them and without
 * recursion.
 */

/**
 * Calls `visit` for each bracket outside a string, with 1 for an opening and -1 for a closing
 * bracket. Returns false if the text ends inside a string.
 */
function visitBrackets(text: string, visit: (step: number, at: number) => void): boolean {
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    else if (isInString) at += Number(char === '\\');
    else if (char === '[' || char === '{') visit(1, at);
    else if (char === ']' || char === '}') visit(-1, at);
  }
  return !isInString;
}

/**
 * Returns the number of opening brackets in a line minus the number of closing brackets. Returns
 * NaN if the line ends inside a string, which valid JSON never does.
 */
export function bracketDepthChange(line: string): number {
  let change = 0;
  return visitBrackets(line, (step) => (change += step)) ? change : NaN;
}

/** Where a list or object lies in a JSON text: its character offsets and its first line. */
export interface JsonSpan {
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/**
 * Returns the spans of the lists and objects at the nesting level `depth`, where 0 is the top
 * level. `firstLine` is the line number at which `text` begins.
 */
export function findJsonSpans(text: string, depth: number, firstLine: number): JsonSpan[] {
  const spans: JsonSpan[] = [];
  let open = 0;
  let start = 0;
  let line = firstLine;
  let nextBreak = text.indexOf('\n');
  visitBrackets(text, (step, at) => {
    if (step > 0 && open === depth) start = at;
    open += step;
    if (step > 0 || open !== depth) return;
    for (; nextBreak >= 0 && nextBreak < start; line++)
      nextBreak = text.indexOf('\n', nextBreak + 1);
    spans.push({ start, end: at + 1, line });
  });
  return spans;
}
