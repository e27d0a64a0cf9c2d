/**
 * Stops a user's protocol that runs for too long inside a built-in function. QuickJS cannot
 * interrupt its built-in functions, and a timer cannot interrupt a running thread.
 *
 * So this module rewrites the interpreter's WebAssembly binary. It adds a global counter, the fuel,
 * which every loop iteration and every bulk memory copy decreases. The code traps when the counter
 * goes below zero. For the binary encodings, see the WebAssembly Core Specification 2.0, chapter 5.
 */

const SECTION = { global: 6, export: 7, code: 10 };
const OP = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  branchTable: 0x0e,
  callIndirect: 0x11,
  globalGet: 0x23,
  globalSet: 0x24,
  const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  lessThan: 0x48,
  subtract: 0x6b,
  shiftRight: 0x76,
  prefix: 0xfc,
};
const MEMORY_COPY = 10;
const MEMORY_FILL = 11;
const LAST_TRUNCATION = 7;
const I32 = 0x7f;
const MUTABLE = 1;
const NO_RESULT = 0x40;
const GLOBAL_EXPORT = 3;
/**
 * The indices of the WebAssembly globals. The original module has only the stack pointer, and the
 * rewrite adds `FUEL` and `BYTE_COUNT`.
 */
const STACK_POINTER = 0;
const FUEL = 1;
const BYTE_COUNT = 2;
const PREAMBLE_BYTES = 8;
/**
 * The initial value of the fuel counter, which pays for the module's start function. WebAssembly
 * expects this constant in signed LEB128, but `leb128` writes the unsigned form. The value is
 * chosen so that both forms are the same.
 */
const START_FUEL = 2 ** 24;

/**
 * Returns instructions that subtract from the fuel and trap if it is used up. `amount` holds the
 * instructions that push the amount to subtract.
 */
const burn = (...amount: number[]): number[] =>
  [
    [OP.globalGet, FUEL, ...amount, OP.subtract, OP.globalSet, FUEL],
    [OP.globalGet, FUEL, OP.const, 0, OP.lessThan, OP.if, NO_RESULT, OP.unreachable, OP.end],
  ].flat();
const PER_ITERATION = burn(OP.const, 1);
/**
 * The instructions inserted before a bulk copy or fill, which charge one unit of fuel for every 16
 * bytes. They take the byte count from the top of the stack, and then put it back.
 */
const PER_COPY = [
  [OP.globalSet, BYTE_COUNT],
  burn(OP.globalGet, BYTE_COUNT, OP.const, 4, OP.shiftRight),
  [OP.globalGet, BYTE_COUNT],
].flat();

const leb128 = (value: number): number[] =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...leb128(value >>> 7)];

function concat(parts: readonly ArrayLike<number>[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

const withSize = (bytes: Uint8Array): Uint8Array => concat([leb128(bytes.length), bytes]);

class Reader {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  byte(): number {
    return this.bytes[this.at++]!;
  }

  integer(): number {
    const byte = this.byte();
    return byte >= 0x80 ? byte - 0x80 + 0x80 * this.integer() : byte;
  }

  skipIntegers(count: number): void {
    for (let i = 0; i < count; i++) this.integer();
  }

  sized(): Reader {
    const size = this.integer();
    return new Reader(this.bytes.subarray(this.at, (this.at += size)));
  }
}

/**
 * Returns the number of immediates (integer operands in the bytecode) that follow an opcode. Throws
 * on an unknown opcode, which a newer build of QuickJS might use.
 */
function immediateCount(op: number): number {
  // Arithmetic instructions have no immediates, and neither do unreachable, nop, else, end, return,
  // drop and select.
  if ((op >= 0x45 && op <= 0xc4) || [0, 1, 5, 0x0b, 0x0f, 0x1a, 0x1b].includes(op)) return 0;
  // Loads, stores and indirect calls have two immediates.
  if ((op >= 0x28 && op <= 0x3e) || op === OP.callIndirect) return 2;
  // Variable accesses, memory size instructions and integer constants have one immediate, as do
  // blocks, branches and calls.
  if ((op >= 0x20 && op <= 0x42) || [2, 3, 4, 0x0c, 0x0d, 0x10].includes(op)) return 1;
  throw new Error(`unknown WebAssembly opcode ${op}`);
}

function meterFunction(body: Reader): Uint8Array {
  const parts: ArrayLike<number>[] = [];
  let copied = 0;
  const insert = (at: number, code: readonly number[]): void => {
    parts.push(body.bytes.subarray(copied, at), code);
    copied = at;
  };
  // Skip the declarations of locals, each of which is a count and a type.
  body.skipIntegers(2 * body.integer());
  while (body.at < body.bytes.length) {
    const start = body.at;
    const op = body.byte();
    if (op === OP.f32Const) body.at += 4;
    else if (op === OP.f64Const) body.at += 8;
    else if (op === OP.branchTable) body.skipIntegers(body.integer() + 1);
    else if (op === OP.prefix) {
      const second = body.integer();
      if (second <= LAST_TRUNCATION) continue;
      if (second !== MEMORY_COPY && second !== MEMORY_FILL)
        throw new Error(`unknown WebAssembly opcode ${op} ${second}`);
      body.skipIntegers(second === MEMORY_COPY ? 2 : 1);
      insert(start, PER_COPY);
    } else body.skipIntegers(immediateCount(op));
    if (op === OP.loop) insert(body.at, PER_ITERATION);
  }
  return withSize(concat([...parts, body.bytes.subarray(copied)]));
}

const globalExport = (name: string, index: number): number[] => [
  name.length,
  ...Array.from(name, (letter) => letter.charCodeAt(0)),
  GLOBAL_EXPORT,
  index,
];

function meterSection(id: number, section: Reader): Uint8Array {
  const count = section.integer();
  const extend = (...items: number[][]) =>
    concat([leb128(count + items.length), section.bytes.subarray(section.at), ...items]);
  if (id === SECTION.global) {
    if (count !== FUEL) throw new Error('the interpreter has unexpected globals');
    const counter = [I32, MUTABLE, OP.const, ...leb128(START_FUEL), OP.end];
    return extend(counter, counter);
  }
  if (id === SECTION.export)
    return extend(globalExport('fuel', FUEL), globalExport('stackPointer', STACK_POINTER));
  if (id !== SECTION.code) return section.bytes;
  const functions = Array.from({ length: count }, () => meterFunction(section.sized()));
  return concat([leb128(count), ...functions]);
}

/** The WebAssembly globals that a module exports after `addFuelMetering` has rewritten it. */
export interface FuelMeteringExports {
  readonly fuel: { value: number };
  readonly stackPointer: { value: number };
}

/**
 * Returns a copy of a WebAssembly module that consumes fuel as it runs. The copy also exports the
 * globals listed in `FuelMeteringExports`.
 */
export function addFuelMetering(wasm: Uint8Array): Uint8Array {
  const reader = new Reader(wasm.subarray(PREAMBLE_BYTES));
  const parts: ArrayLike<number>[] = [wasm.subarray(0, PREAMBLE_BYTES)];
  while (reader.at < reader.bytes.length) {
    const id = reader.byte();
    parts.push([id], withSize(meterSection(id, reader.sized())));
  }
  return concat(parts);
}
