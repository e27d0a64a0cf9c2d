/**
 * Caches the results of the handlers in a user's protocol. The search for bugs meets the same
 * events many times, and the cache lets it skip the slow interpreter.
 *
 * A handler's behaviour depends only on its input and on the results of its calls to the `node`
 * API. For each input, the cache therefore stores a tree. Each branch point is a call, each edge is
 * a result that the call has returned, and each leaf is the handler's outcome.
 *
 * To replay a handler, the cache performs the calls for real and follows their results down the
 * tree. If a call returns a result that is not in the tree, the interpreter runs the handler
 * instead. `HandlerCallLog` ensures that the calls already performed do not take effect a second
 * time.
 */
import type { HandlerOutcome, SandboxEvent } from './types.ts';

interface PerformedCall {
  readonly method: string;
  readonly json: string;
  readonly result?: string | undefined;
  readonly error?: unknown;
}

/**
 * Records the calls to the `node` API that a handler makes for one event. If the handler is run
 * again, it makes the same calls and gets the recorded results, so each call takes effect only
 * once.
 */
export class HandlerCallLog {
  readonly performed: PerformedCall[] = [];
  private readonly event: SandboxEvent;
  private position = 0;

  constructor(event: SandboxEvent) {
    this.event = event;
  }

  rewind(): void {
    this.position = 0;
  }

  perform(method: string, json: string): string | undefined {
    const call = (this.performed[this.position++] ??= this.performAnew(method, json));
    if (call.error) throw call.error;
    return call.result;
  }

  private performAnew(method: string, json: string): PerformedCall {
    try {
      return { method, json, result: this.event.call(method, json) };
    } catch (error) {
      return { method, json, error };
    }
  }
}

/**
 * A branch point in the cache's tree. It holds the handler's next call. For each result that the
 * call has returned so far, it also holds what the handler did next.
 */
interface Branch {
  readonly method: string;
  readonly json: string;
  /**
   * The first result that the call returned, with its continuation in `next`. Any further results
   * go in `others`. Most calls only ever have one result, and a Map for each of them would use most
   * of the cache's memory.
   */
  readonly result: string | undefined;
  readonly next: Continuation;
  others?: Map<string | undefined, Continuation>;
}
type Continuation = Branch | HandlerOutcome;

/** The cache is emptied when it holds more than this many characters. */
const SIZE_MAX = 48_000_000;
/** The estimated memory overhead of one cached object, counted in characters. */
const OVERHEAD = 64;

const continuationAfter = (branch: Branch, result: string | undefined): Continuation | undefined =>
  result === branch.result ? branch.next : branch.others?.get(result);

/** The cached handler results for one protocol's source code. */
export class HandlerResultCache {
  /**
   * `events` counts the lookups in the cache so far. `misses` counts those for which the
   * interpreter had to run the handler.
   */
  events = 0;
  misses = 0;
  private readonly byInput = new Map<string, Continuation>();
  private size = 0;

  /**
   * Performs the calls that the handler is known to make for `input`, and returns the cached
   * outcome. Returns undefined on a cache miss, in which case the caller must run the handler in
   * the interpreter.
   */
  replay(input: string, calls: HandlerCallLog): HandlerOutcome | undefined {
    this.events++;
    let next = this.byInput.get(input);
    try {
      while (next && 'method' in next)
        next = continuationAfter(next, calls.perform(next.method, next.json));
    } catch {
      // If a replayed call throws, treat that as a cache miss. The interpreter then runs the
      // handler and gets the same error, but can also report its line number.
      return undefined;
    }
    return next;
  }

  add(input: string, { performed }: HandlerCallLog, outcome: HandlerOutcome): void {
    this.misses++;
    if (this.size > SIZE_MAX) {
      this.byInput.clear();
      this.size = 0;
    }
    this.size += input.length + outcome.memory.length + outcome.disk.length + OVERHEAD;
    const chainFrom = (first: number): Continuation =>
      performed.slice(first).reduceRight((next: Continuation, { method, json, result }) => {
        this.size += json.length + (result?.length ?? 0) + OVERHEAD;
        return { method, json, result, next };
      }, outcome);
    let known = this.byInput.get(input);
    if (!known) this.byInput.set(input, chainFrom(0));
    for (let at = 0; known && 'method' in known; at++) {
      const { result } = performed[at]!;
      const next = continuationAfter(known, result);
      if (!next) (known.others ??= new Map()).set(result, chainFrom(at + 1));
      known = next;
    }
  }
}
