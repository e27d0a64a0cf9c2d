/** Starts QuickJS with a fixed memory and with fuel. Its own memory limit is not reliable in WebAssembly. */
// Every project that compiles this file needs the declarations, and a module cannot import ambient ones.
// oxlint-disable-next-line typescript/triple-slash-reference
/// <reference path="./assets.d.ts" />
import { gunzipSync } from 'fflate';
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import { PROTOCOL_LIMITS } from '../limits.ts';
import { withFuel } from './fuel.ts';
import type { MeteredExports } from './fuel.ts';

/** The engine compiles without the types of any host, but every host has these. */
declare const atob: (base64: string) => string;
declare const WebAssembly: {
  readonly Memory: new (pages: { initial: number; maximum: number }) => { buffer: ArrayBuffer };
  readonly Instance: new (module: object, imports: object) => { exports: MeteredExports };
  compile(bytes: Uint8Array): Promise<object>;
};

const PAGES_PER_MEGABYTE = 16;
/** Small enough that QuickJS reports deep recursion, with its line, before the host's own stack overflows. */
const STACK_BYTES = 96 * 1024;
/** Iterations of the interpreter's own loops in one event: well above what `PROTOCOL_LIMITS.steps` needs. */
const FUEL = 50_000_000;

/** The binary comes as a script, because a worker's content policy forbids it to fetch anything. */
async function loadBinary(): Promise<Uint8Array> {
  const { default: dataUrl } = await import('@jitl/quickjs-wasmfile-release-sync/wasm?url&inline');
  const text = atob(dataUrl.slice(dataUrl.indexOf(',') + 1));
  const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
  return dataUrl.startsWith('data:application/gzip') ? gunzipSync(bytes) : bytes;
}

export async function startInterpreter() {
  const compiled = await WebAssembly.compile(withFuel(await loadBinary()));
  const pages = PROTOCOL_LIMITS.memoryMegabytes * PAGES_PER_MEGABYTE;
  const memory = new WebAssembly.Memory({ initial: pages, maximum: pages });
  let meters!: MeteredExports;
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
    /** The fuel burnt since `refuel`, in steps. Unlike QuickJS's own count, it includes built-in functions. */
    stepsBurnt: (): number => (1 - meters.fuel.value / FUEL) * PROTOCOL_LIMITS.steps,
    isOutOfFuel: (): boolean => meters.fuel.value < 0,
    /** Returns a function that puts the interpreter back as it is now, even after a trap. */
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
