/**
 * Runs users' handlers in one QuickJS context. Nothing in it can change between events: the built-ins are frozen, and
 * the source's top level is evaluated anew each time. So all replicas, runs and keyframes can share it.
 */
import type { QuickJSHandle } from 'quickjs-emscripten-core';
import { PROTOCOL_LIMITS } from '../limits.ts';
import { ProtocolError, checkSize } from '../problem.ts';
import type { ProtocolProblem } from '../problem.ts';
import type { Sandbox, SandboxEvent } from '../types.ts';
import { ENDLESS_LOOP, FILE_NAME, MEMORY, RECURSION, diagnose, lineOfThrown } from './diagnose.ts';
import guestSource from './guest.js?raw';
import { startInterpreter } from './interpreter.ts';
import type { Interpreter } from './interpreter.ts';
import { prepareSource } from './prepare.ts';
import type { PreparedSource } from './prepare.ts';

/** QuickJS asks whether to stop after this many loop iterations and calls. */
const STEPS_PER_POLL = 10_000;
/** A call of `node` takes about as long as this many steps. */
const STEPS_PER_CALL = 100;
const PROGRAMS_MAX = 8;

interface Program extends PreparedSource {
  declare?: QuickJSHandle;
}

class QuickJsSandbox implements Sandbox {
  private readonly interpreter: Interpreter;
  private readonly runEvent: QuickJSHandle;
  private readonly restore: () => void;
  private readonly programs = new Map<string, Program>();
  private event: SandboxEvent | null = null;
  private steps = 0;
  /** The event's first problem. It ends the run even if the code catches the error. */
  private problem: ProtocolProblem | null = null;

  constructor(interpreter: Interpreter) {
    this.interpreter = interpreter;
    const { context } = interpreter;
    const callHost = context.newFunction('callHost', (text) => this.answerCall(text));
    const setUp = context.evalCode(guestSource, 'guest.js', { type: 'global' }).unwrap();
    this.runEvent = context.callFunction(setUp, context.undefined, callHost).unwrap();
    context.runtime.setInterruptHandler(() => this.mustStopAfter(STEPS_PER_POLL));
    this.restore = interpreter.checkpoint();
  }

  run(source: string, event: SandboxEvent): readonly [string, string] {
    const program = this.programOf(source);
    this.event = event;
    this.steps = 0;
    this.problem = null;
    this.interpreter.refuel();
    try {
      const [memory, disk] = this.evaluate(program, event).split('\n');
      if (memory === undefined || disk === undefined) throw new ProtocolError(MEMORY);
      checkSize('node.state', memory.length, PROTOCOL_LIMITS.state);
      checkSize('node.disk', disk.length, PROTOCOL_LIMITS.state);
      event.countSteps(Math.max(this.steps, this.interpreter.stepsBurnt()));
      return [memory, disk];
    } catch (error) {
      const problem = this.problemOf(error);
      const line = problem.line ?? program.lines.get(event.handler);
      this.reset();
      throw new ProtocolError({ ...problem, ...(line && { line }) });
    }
  }

  private programOf(source: string): Program {
    let program = this.programs.get(source);
    if (program) return program;
    if (this.programs.size >= PROGRAMS_MAX) this.reset();
    this.programs.set(source, (program = prepareSource(source)));
    return program;
  }

  /** Frees everything at once, so handles need no disposing after a failure. */
  private reset(): void {
    this.programs.clear();
    this.restore();
  }

  private evaluate(program: Program, { handler, header, memory, disk }: SandboxEvent): string {
    const { context } = this.interpreter;
    if (!program.declare) {
      const compiled = context.evalCode(program.code, FILE_NAME, { type: 'global' });
      if (compiled.error) throw this.errorOf(compiled.error, program);
      program.declare = compiled.value;
    }
    const input = context.newString(`${handler}\n${header}\n${memory}\n${disk}`);
    const result = context.callFunction(this.runEvent, context.undefined, program.declare, input);
    if (result.error) throw this.errorOf(result.error, program);
    if (this.problem) throw new ProtocolError(this.problem);
    const output = context.getString(result.value);
    input.dispose();
    result.dispose();
    return output;
  }

  private errorOf(handle: QuickJSHandle, { code }: Program): ProtocolError {
    const { problem } = this;
    const thrown: unknown = this.interpreter.context.dump(handle);
    const line = lineOfThrown(thrown);
    return new ProtocolError({ ...(problem ?? diagnose(thrown, code)), ...(line && { line }) });
  }

  private problemOf(error: unknown): ProtocolProblem {
    if (error instanceof ProtocolError) return error.problem;
    if (this.interpreter.isOutOfFuel()) return this.problem ?? ENDLESS_LOOP;
    const detail = String(error);
    // The host's own stack overflowed, inside a built-in function that QuickJS does not check.
    return /call stack|recursion/.test(detail) ? RECURSION : { cause: 'exception', detail };
  }

  private mustStopAfter(steps: number): boolean {
    this.steps += steps;
    if (this.steps > PROTOCOL_LIMITS.steps) this.problem ??= ENDLESS_LOOP;
    return this.problem !== null;
  }

  /** Null tells the guest to throw, which gives the problem its line. */
  private answerCall(text: QuickJSHandle): QuickJSHandle | undefined {
    const { context } = this.interpreter;
    if (this.mustStopAfter(STEPS_PER_CALL)) return context.null;
    try {
      const [method = '', json] = context.getString(text).split('\n');
      if (json === undefined) throw new ProtocolError(MEMORY);
      if (method === 'stop') throw new ProtocolError(JSON.parse(json) as ProtocolProblem);
      const result = this.event!.call(method, json);
      return result === undefined ? undefined : context.newString(result);
    } catch (error) {
      this.problem = this.problemOf(error);
      return context.null;
    }
  }
}

export const createSandbox = async (): Promise<Sandbox> =>
  new QuickJsSandbox(await startInterpreter());
