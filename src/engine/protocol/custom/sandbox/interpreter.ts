/**
 * Starts the QuickJS interpreter with limits on its work and memory. Work is limited by a counter,
 * the fuel (see fuel.ts). Memory is limited by fixing the size of the WebAssembly memory, because
 * QuickJS's own memory limit is not reliable under WebAssembly.
 */
// Use a triple-slash reference, because every TypeScript project that compiles this file needs the
// ambient declarations in assets.d.ts, and a module cannot import them.
// oxlint-disable-next-line typescript/triple-slash-reference
/// <reference path="./assets.d.ts" />
import { gunzipSync } from 'fflate';
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import { PROTOCOL_LIMITS } from '../limits.ts';
import { addFuelMetering } from './fuel.ts';
import type { FuelMeteringExports } from './fuel.ts';

/**
 * The engine is compiled without the DOM's or Node's types, so it declares `atob` and `WebAssembly`
 * itself. Both exist in every runtime.
 */
declare const atob: (base64: string) => string;
declare const WebAssembly: {
  readonly Memory: new (pages: { initial: number; maximum: number }) => { buffer: ArrayBuffer };
  readonly Instance: new (module: object, imports: object) => { exports: FuelMeteringExports };
  compile(bytes: Uint8Array): Promise<object>;
};

const PAGES_PER_MEGABYTE = 16;
/**
 * The interpreter's stack size. It is small enough that QuickJS reports deep recursion, with a line
 * number, before the outer JavaScript engine's stack overflows.
 */
const STACK_BYTES = 96 * 1024;
/**
 * The fuel for one event: how many loop iterations the interpreter's own WebAssembly code may run.
 * This is far more than it needs to run `PROTOCOL_LIMITS.steps` steps of the user's code.
 */
const FUEL = 50_000_000;

/**
 * Loads the interpreter's WebAssembly binary. It is embedded in a script, because the worker's
 * content security policy forbids fetching anything.
 */
async function loadBinary(): Promise<Uint8Array> {
  const { default: dataUrl } = await import('@jitl/quickjs-wasmfile-release-sync/wasm?url&inline');
  const text = atob(dataUrl.slice(dataUrl.indexOf(',') + 1));
  const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
  return dataUrl.startsWith('data:application/gzip') ? gunzipSync(bytes) : bytes;
}

export async function startInterpreter() {
  const compiled = await WebAssembly.compile(addFuelMetering(await loadBinary()));
  const pages = PROTOCOL_LIMITS.memoryMegabytes * PAGES_PER_MEGABYTE;
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
  let meters!: FuelMeteringExports;
  const refuel = (): void => void (meters.fuel.value = FUEL);
  const instantiateWasm = (imports: object, onReady: (instance: never) => void) => {
    const instance = new WebAssembly.Instance(compiled, imports);
    meters = instance.exports;
    refuel();
    onReady(instance as never);
    return {};
  };
  const quickJs = await newQuickJSWASMModuleFromVariant(
    newVariant(variant, { wasmMemory: memory as never, emscriptenModule: { instantiateWasm } }),
  );
  return {
    context: quickJs.newRuntime({ maxStackSizeBytes: STACK_BYTES }).newContext(),
    refuel,
    /**
     * Returns the fuel used since `refuel`, converted to steps (loop iterations and calls) of the
     * user's code. Unlike QuickJS's own step count, this includes work in built-in functions.
     */
    stepsBurnt: (): number => (1 - meters.fuel.value / FUEL) * PROTOCOL_LIMITS.steps,
    isOutOfFuel: (): boolean => meters.fuel.value < 0,
    /**
     * Saves the interpreter's memory. Returns a function that restores it, which works even after a
     * trap.
     */
    checkpoint(): () => void {
      const words = new Int32Array(memory.buffer);
      let used = words.length;
      while (words[used - 1] === 0) used--;
      const saved = words.slice(0, used);
      const stackPointer = meters.stackPointer.value;
      return () => {
        words.fill(0, used).set(saved);
        meters.stackPointer.value = stackPointer;
      };
    },
  };
}

export type Interpreter = Awaited<ReturnType<typeof startInterpreter>>;
