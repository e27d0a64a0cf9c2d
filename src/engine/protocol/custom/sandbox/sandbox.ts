/**
 * Runs the handlers of users' protocols in a single QuickJS context, which all replicas, runs and
 * clones of runs share.
 *
 * Sharing is safe only if nothing in the context carries over from one event to the next. The
 * built-ins are therefore frozen, and the source's top level is evaluated again for each event. The
 * replica's state is passed in and out as JSON text by guest.js, which runs inside the interpreter.
 * After any failure, the interpreter's memory is restored from a copy, because a WebAssembly trap
 * can leave it inconsistent.
 */
import type { QuickJSHandle } from 'quickjs-emscripten-core';
import { HandlerCallLog } from '../event-cache.ts';
import { PROTOCOL_LIMITS } from '../limits.ts';
import { ProtocolError, assertSizeWithinLimit } from '../problem.ts';
import type { ProtocolProblem } from '../problem.ts';
import type { HandlerOutcome, Sandbox, SandboxEvent, SandboxOptions } from '../types.ts';
import {
  ENDLESS_LOOP_PROBLEM,
  USER_SOURCE_FILE_NAME,
  OUT_OF_MEMORY_PROBLEM,
  RECURSION_PROBLEM,
  diagnoseException,
  findLineThatSetsField,
  lineOfException,
  linesOnStack,
} from './diagnose.ts';
import guestSource from './guest.js?raw';
import { startInterpreter } from './interpreter.ts';
import type { Interpreter } from './interpreter.ts';
import { hasParserFor, loadParserFor, prepareSource } from './prepare.ts';
import type { PreparedSource } from './prepare.ts';

/** QuickJS calls the interrupt handler once per this many loop iterations and function calls. */
const STEPS_PER_POLL = 10_000;
/**
 * The number of steps charged for one call to the `node` API. A call takes about as long as this
 * many steps of the user's code.
 */
const STEPS_PER_CALL = 100;
const PROGRAMS_MAX = 8;
/** Bit flags that are passed to `guest.js` with each event. */
const HAS_COLLECTIONS = 1;
const CALL_BY_CALL = 2;
const WITH_STACKS = 4;

interface Program extends PreparedSource {
  declare?: QuickJSHandle;
}

class QuickJsSandbox implements Sandbox {
  readonly hasParserFor = hasParserFor;
  readonly loadParserFor = loadParserFor;
  private readonly interpreter: Interpreter;
  private readonly runEvent: QuickJSHandle;
  private readonly restore: () => void;
  private readonly programs = new Map<string, Program>();
  private options: SandboxOptions = {};
  private calls: HandlerCallLog | null = null;
  private stackLines: readonly number[] = [];
  private steps = 0;
  /**
   * The first problem in the current event. It ends the run even if the user's code catches the
   * error.
   */
  private problem: ProtocolProblem | null = null;

  constructor(interpreter: Interpreter) {
    this.interpreter = interpreter;
    const { context } = interpreter;
    const callHost = context.newFunction('callHost', (text) => this.answerCalls(text));
    const setUp = context.evalCode(guestSource, 'guest.js', { type: 'global' }).unwrap();
    this.runEvent = context.callFunction(setUp, context.undefined, callHost).unwrap();
    context.runtime.setInterruptHandler(() => this.mustStopAfter(STEPS_PER_POLL));
    this.restore = interpreter.checkpoint();
  }

  using<Result>(options: SandboxOptions, body: () => Result): Result {
    const outer = this.options;
    this.options = options;
    try {
      return body();
    } finally {
      this.options = outer;
    }
  }

  outline(source: string): PreparedSource {
    return this.programOf(source);
  }

  run(source: string, event: SandboxEvent): HandlerOutcome {
    const { lines, code } = this.programOf(source);
    const { cache, onCall } = this.options;
    const input = `${event.handler}\n${event.header}\n${event.memory}\n${event.disk}`;
    const calls = new HandlerCallLog(event);
    try {
      let outcome = onCall ? undefined : cache?.replay(input, calls);
      if (!outcome) {
        outcome = this.interpret(source, input, calls);
        cache?.add(input, calls, outcome);
      }
      event.countSteps(outcome.steps);
      return outcome;
    } catch (error) {
      const problem = this.problemOf(error);
      const handlerLine = lines.get(event.handler);
      const fieldLine = problem.field && findLineThatSetsField(problem.field, code, handlerLine);
      const line = problem.line ?? (fieldLine || handlerLine);
      this.reset();
      throw new ProtocolError({ ...problem, ...(line && { line }) });
    }
  }

  /**
   * Runs a handler in the interpreter.
   *
   * For speed, the handler's calls to the `node` API are queued and performed in batches. If a
   * queued call fails, the handler has already moved on, so the error has no line number. To find
   * the line, a handler that fails is run again, this time call by call.
   */
  private interpret(source: string, input: string, calls: HandlerCallLog): HandlerOutcome {
    if (this.options.onCall) return this.attempt(source, input, calls, CALL_BY_CALL | WITH_STACKS);
    try {
      return this.attempt(source, input, calls, 0);
    } catch {
      this.reset();
      return this.attempt(source, input, calls, CALL_BY_CALL);
    }
  }

  private attempt(
    source: string,
    input: string,
    calls: HandlerCallLog,
    flags: number,
  ): HandlerOutcome {
    this.calls = calls;
    calls.rewind();
    this.steps = 0;
    this.problem = null;
    this.interpreter.refuel();
    const allFlags = flags | (input.includes('{"new ') ? HAS_COLLECTIONS : 0);
    const output = this.evaluate(this.programOf(source), `${allFlags}\n${input}`);
    const [memory, disk, declaration, ...queued] = output.split('\n');
    if (memory === undefined || disk === undefined || declaration === undefined)
      throw new ProtocolError(OUT_OF_MEMORY_PROBLEM);
    this.perform(queued);
    assertSizeWithinLimit('node.state', memory.length, PROTOCOL_LIMITS.state);
    assertSizeWithinLimit('node.disk', disk.length, PROTOCOL_LIMITS.state);
    const steps = Math.max(this.steps, this.interpreter.stepsBurnt());
    return { memory, disk, declaration, steps };
  }

  private programOf(source: string): Program {
    let program = this.programs.get(source);
    if (program) return program;
    if (this.programs.size >= PROGRAMS_MAX) this.reset();
    this.programs.set(source, (program = prepareSource(source)));
    return program;
  }

  /**
   * Restores the interpreter's initial memory. This frees every QuickJS handle, so handles need not
   * be disposed of after a failure.
   */
  private reset(): void {
    this.programs.clear();
    this.restore();
  }

  private evaluate(program: Program, text: string): string {
    const { context } = this.interpreter;
    if (!program.declare) {
      const compiled = context.evalCode(program.code, USER_SOURCE_FILE_NAME, { type: 'global' });
      if (compiled.error) throw this.errorOf(compiled.error, program);
      program.declare = compiled.value;
    }
    const input = context.newString(text);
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
    const line = lineOfException(thrown);
    return new ProtocolError({
      ...(problem ?? diagnoseException(thrown, code)),
      ...(line && { line }),
    });
  }

  private problemOf(error: unknown): ProtocolProblem {
    if (error instanceof ProtocolError) return error.problem;
    if (this.interpreter.isOutOfFuel()) return this.problem ?? ENDLESS_LOOP_PROBLEM;
    const detail = String(error);
    // Report a stack overflow in the outer JavaScript engine as too much recursion in the user's
    // code. QuickJS normally detects that itself, but it does not check the stack depth inside
    // built-in functions.
    return /call stack|recursion/.test(detail) ? RECURSION_PROBLEM : { cause: 'exception', detail };
  }

  private mustStopAfter(steps: number): boolean {
    this.steps += steps;
    if (this.steps > PROTOCOL_LIMITS.steps) this.problem ??= ENDLESS_LOOP_PROBLEM;
    return this.problem !== null;
  }

  /**
   * Performs a batch of calls to the `node` API, and returns the result of the last call. `lines`
   * has two lines for each call (its method and its arguments), and ends with an empty line.
   */
  private perform(lines: readonly string[]): string | undefined {
    if (lines.length % 2 === 0 || lines.at(-1) !== '')
      throw new ProtocolError(OUT_OF_MEMORY_PROBLEM);
    let result: string | undefined;
    for (let at = 0; at + 1 < lines.length; at += 2) {
      const method = lines[at]!;
      const json = lines[at + 1]!;
      if (method === 'stack') {
        this.stackLines = linesOnStack(json);
        continue;
      }
      if (this.mustStopAfter(STEPS_PER_CALL)) throw new ProtocolError(this.problem!);
      if (method === 'stop') throw new ProtocolError(JSON.parse(json) as ProtocolProblem);
      result = this.calls!.perform(method, json);
      this.options.onCall?.({ method, json, lines: this.stackLines });
    }
    return result;
  }

  /**
   * Performs the `node` API calls that `guest.js` (the code inside the interpreter) passes out as
   * text. If a call fails, returns null. That makes `guest.js` throw, and the stack trace of its
   * exception gives the line number of the failed call.
   */
  private answerCalls(text: QuickJSHandle): QuickJSHandle | undefined {
    const { context } = this.interpreter;
    try {
      const result = this.perform(context.getString(text).split('\n'));
      return result === undefined ? undefined : context.newString(result);
    } catch (error) {
      this.problem = this.problemOf(error);
      return context.null;
    }
  }
}

export const createSandbox = async (): Promise<Sandbox> =>
  new QuickJsSandbox(await startInterpreter());
