/** Finds where JSON's lists and objects begin and end, without parsing them and without recursion. */

/** Calls `visit` at each bracket outside a string, with 1 if it opens and -1 if it closes. False if a string stays open. */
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

/** How many brackets a line opens more than it closes. NaN if it ends inside a string, as no line of JSON does. */
export function depthChangeIn(line: string): number {
  let change = 0;
  return visitBrackets(line, (step) => (change += step)) ? change : NaN;
}

export interface JsonSpan {
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/** The lists and objects that lie within `depth` others. `text` begins on `firstLine`. */
export function spansIn(text: string, depth: number, firstLine: number): JsonSpan[] {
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
