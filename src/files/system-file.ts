/** A system as a file: its scenario with variants, readings and claims. Every problem has its `line`. */
import { LIMITS } from '../engine/index.ts';
import type { Parsed } from '../engine/index.ts';
import { parseSystem, respelledSystem } from '../engine/internal.ts';
import type { SystemRecord } from '../engine/internal.ts';
import { readJson } from './json.ts';
import type { Json } from './json.ts';
import { overlongList } from './overlong.ts';
import { TOO_LONG, withoutSchema } from './run-file.ts';

export function readSystemFile(text: string): Parsed<{ system: SystemRecord; json: Json }> {
  const overlong = text.length > LIMITS.text ? TOO_LONG : overlongList(text);
  if (overlong) return { ok: false, problem: overlong };
  const read = readJson(text);
  if (!read.ok) return read;
  const json = { ...read.value, value: respelledSystem(withoutSchema(read.value.value)) };
  const system = parseSystem(json.value);
  if (system.ok) return { ok: true, value: { system: system.value, json } };
  const { problem } = system;
  const parameters = { ...problem.parameters, line: json.lineOf(problem.path) };
  return { ok: false, problem: { ...problem, parameters } };
}

export function systemText({ scenario, variants, readings, claims }: SystemRecord): string {
  const file = { version: 1, scenario, variants, readings, claims };
  const indented = `${JSON.stringify(file, null, 2)}\n`;
  // It must stay short enough to be read again.
  return indented.length <= LIMITS.text ? indented : `${JSON.stringify(file)}\n`;
}
