/**
 * Implements the `node` API, through which a handler in a user's protocol sends messages, sets
 * timers, stores data and replies to clients. A `UserNodeApi` object lasts for one event.
 *
 * Every argument comes from the user's code, so each is validated and counted against the limits.
 * Messages and replies are queued until `commit` is called. Before it sends them, `commit` writes
 * all of the event's durable changes as one journal record. A crash therefore keeps either all or
 * none of an event's changes, and nothing is sent before they are on disk.
 */
import { hashIntegers, hashText32 } from '../../causality/hash.ts';
import { SECOND } from '../../model.ts';
import type { HeldVersion, ReplicaInput, Key, StepEffects, Reply } from '../../model.ts';
import { LIMITS } from '../../validation/limits.ts';
import { PROTOCOL_LIMITS } from './limits.ts';
import { ProtocolError, badArgumentError, assertSizeWithinLimit } from './problem.ts';
import type { ExpectedArgumentKind, ProtocolWarning } from './problem.ts';
import type { CustomConfig, CustomJournalRecord, CustomState, CustomTypes } from './types.ts';
import {
  applyRequest,
  isNewerVersion,
  parseUserRequest,
  parseUserVersion,
  buildReplyForRequest,
  userVersionJson,
  versionIdsInJson,
} from './values.ts';

const MILLISECOND = 1000;
/** The number of journal records after which a snapshot is written. */
const SNAPSHOT_AFTER = 256;
/**
 * How many answered requests are remembered, in order to warn the user if a request is answered
 * twice.
 */
const ANSWERS_KEPT = 32;

function indexFrom(
  name: string,
  given: unknown,
  expected: ExpectedArgumentKind = 'index',
  max?: number,
): number {
  if (typeof given === 'number' && Number.isInteger(given) && given >= 0 && given <= (max ?? given))
    return given;
  throw badArgumentError(name, given, expected, max);
}

function delayFrom(name: string, given: unknown, least: number): number {
  const micros = typeof given === 'number' ? Math.round(given * MILLISECOND) : -1;
  if (micros < least || micros > LIMITS.timer)
    throw badArgumentError(name, given, 'delay', LIMITS.timer / MILLISECOND);
  return micros;
}

function timerNameFrom(given: unknown): string {
  if (typeof given !== 'string') throw badArgumentError('name', given, 'timerName');
  assertSizeWithinLimit('name', given.length, PROTOCOL_LIMITS.timerName);
  return given;
}

export class UserNodeApi {
  private readonly state: CustomState;
  private readonly input: ReplicaInput<CustomTypes>;
  private readonly config: CustomConfig;
  private readonly out: StepEffects<CustomTypes>;
  private readonly steady: number;
  private readonly stored = new Map<Key, HeldVersion>();
  private readonly created: HeldVersion[] = [];
  private listChangedFrom = Infinity;
  /**
   * Callbacks that send this event's messages and replies. They are called only after the event's
   * journal record has been written.
   */
  private readonly outgoing: (() => void)[] = [];

  constructor(
    state: CustomState,
    input: ReplicaInput<CustomTypes>,
    config: CustomConfig,
    out: StepEffects<CustomTypes>,
  ) {
    this.state = state;
    this.input = input;
    this.config = config;
    this.out = out;
    this.steady = input.steady ?? input.now;
  }

  call(method: string, json: string): string | undefined {
    try {
      return this.resultOf(method, json);
    } catch (error) {
      if (!(error instanceof ProtocolError) || !error.problem.expected) throw error;
      throw new ProtocolError({ ...error.problem, method });
    }
  }

  private resultOf(method: string, json: string): string | undefined {
    assertSizeWithinLimit(`node.${method}(…)`, json.length, PROTOCOL_LIMITS.message);
    const given = JSON.parse(json) as readonly unknown[];
    const [first, second, third] = given;
    const { state } = this;
    switch (method) {
      case 'now':
        return String(Math.floor(this.input.now / MILLISECOND));
      case 'keys':
        return JSON.stringify([...state.store.keys()]);
      case 'get':
        return userVersionJson(this.get(first));
      case 'newer':
        return String(isNewerVersion(parseUserVersion(first), parseUserVersion(second)));
      case 'apply':
        return userVersionJson(this.apply(first, second, third ?? 0));
      case 'random': {
        const draw = [this.config.seed, state.self, this.steady, state.randomDraws++];
        return String(hashIntegers(draw) / 2 ** 32);
      }
      case 'list.get':
        return first === -1 ? undefined : state.list[indexFrom('index', first)];
      case 'list.slice': {
        const to = indexFrom('to', second ?? state.list.length);
        return `[${state.list.slice(indexFrom('from', first ?? 0), to).join()}]`;
      }
      default:
        this.perform(method, given);
        return undefined;
    }
  }

  private perform(method: string, given: readonly unknown[]): void {
    const [first, second, third] = given;
    const { replicas, self, list } = this.state;
    switch (method) {
      case 'list.push':
        return this.replaceList(list.length, given);
      case 'list.truncate':
        return this.replaceList(indexFrom('length', first, 'length', list.length), []);
      case 'put':
        return this.put(this.versionFrom(first));
      case 'reply':
        return this.respond(
          first,
          buildReplyForRequest(parseUserRequest(first), this.versionFrom(second)),
        );
      case 'refuse':
        return this.respond(first, { outcome: 'failed', answeredBy: [] });
      case 'send':
        return this.send([indexFrom('to', first, 'replica', replicas.length - 1)], second);
      case 'broadcast':
        return this.send(replicas.toSpliced(self, 1), first);
      case 'setTimer':
        return this.setTimer(timerNameFrom(first), second, third ?? second);
      case 'cancelTimer':
        return this.cancelTimer(timerNameFrom(first));
      case 'log':
        return this.print(given);
    }
  }

  /**
   * Finishes the event: writes its durable changes to the journal, and then sends its messages and
   * replies.
   */
  commit(memory: string, disk: string): void {
    const { state, stored, created } = this;
    const isDurable = stored.size > 0 || disk !== state.disk || this.listChangedFrom < Infinity;
    state.memory = memory;
    state.disk = disk;
    state.created = created;
    state.changed = [...stored.keys(), ...created.map(({ key }) => key)];
    if (isDurable) this.out.persist(this.journalRecord());
    for (const send of this.outgoing) send();
  }

  private journalRecord(): CustomJournalRecord {
    const { state } = this;
    const isSnapshot = ++state.recordsSinceSnapshot >= SNAPSHOT_AFTER;
    if (isSnapshot) state.recordsSinceSnapshot = 0;
    const listFrom = isSnapshot ? 0 : Math.min(this.listChangedFrom, state.list.length);
    return {
      kind: isSnapshot ? 'snapshot' : 'event',
      versions: [...(isSnapshot ? state.store : this.stored).values()],
      disk: state.disk,
      listFrom,
      entries: state.list.slice(listFrom),
    };
  }

  private warn(kind: ProtocolWarning['kind'], detail: string): void {
    const { state } = this;
    if (state.warnings.every((warning) => warning.kind !== kind))
      state.warnings = [...state.warnings, { kind, detail }];
  }

  private versionFrom(given: unknown): HeldVersion {
    const version = parseUserVersion(given);
    if (version.value.derived !== undefined) this.warn('own-version', '');
    return version;
  }

  private get(key: unknown): HeldVersion {
    const version = this.state.store.get(key as Key);
    if (!version) throw badArgumentError('key', key, 'key');
    return version;
  }

  private put(version: HeldVersion): void {
    const before = this.get(version.key);
    if (!isNewerVersion(version, before) && !isNewerVersion(before, version)) return;
    this.state.store.set(version.key, version);
    this.stored.set(version.key, version);
  }

  private apply(request: unknown, version: unknown, time: unknown): HeldVersion {
    if (typeof time !== 'number') throw badArgumentError('time', time, 'time');
    const parsed = parseUserRequest(request);
    const base = parseUserVersion(version);
    const result = applyRequest(parsed, base, time, this.config.kindOf);
    if (result !== base) this.created.push(result);
    return result;
  }

  private respond(request: unknown, reply: Reply): void {
    const { id, replica } = parseUserRequest(request);
    if (replica !== this.state.self)
      throw new ProtocolError({ cause: 'wrong-replica', detail: String(replica) });
    const { answered } = this.state;
    if (answered.includes(id)) this.warn('second-reply', '');
    else this.state.answered = [...answered.slice(1 - ANSWERS_KEPT), id];
    this.outgoing.push(() => this.out.respond(id, reply));
  }

  private send(recipients: readonly number[], message: unknown): void {
    if (message === undefined) throw badArgumentError('message', message, 'message');
    const { input } = this;
    const json = JSON.stringify(message);
    this.countUsage(recipients.length, recipients.length * json.length);
    const cause = input.kind === 'deliver' ? input : null;
    const serves = input.kind === 'invoke' ? input.request.id : (cause?.message.serves ?? 0);
    const hash = hashText32(json);
    const carries = versionIdsInJson(json);
    const isAnswer = recipients.length === 1 && recipients[0] === cause?.from;
    const background = carries.length > 0 ? 'repair' : 'beat';
    const messageClass = serves === 0 ? background : isAnswer ? 'answer' : 'copy';
    const sent = { kind: 'custom', json, hash, messageClass, serves, carries } as const;
    for (const to of recipients) this.outgoing.push(() => this.out.send(to, sent));
  }

  private setTimer(name: string, min: unknown, max: unknown): void {
    const { timers } = this.state;
    const shortest = delayFrom('ms', min, 0);
    const longest = delayFrom('maxMs', max, shortest);
    this.countUsage(1, 0);
    // Name the kernel's timer `<name>/<time>`. The slash makes the kernel treat the timer as
    // temporary, and delete it once it has fired. The time makes the name unique, which gives each
    // use of the timer its own random numbers.
    if (!timers.has(name)) timers.set(name, `${name}/${this.steady}`);
    const limit = PROTOCOL_LIMITS.pendingTimers;
    if (timers.size > limit)
      throw new ProtocolError({ cause: 'too-many-timers', detail: name, limit });
    const { timerMin } = LIMITS;
    this.out.setTimer(timers.get(name)!, Math.max(timerMin, shortest), Math.max(timerMin, longest));
  }

  private cancelTimer(name: string): void {
    const timer = this.state.timers.get(name);
    if (timer !== undefined) this.out.cancelTimer(timer);
    this.state.timers.delete(name);
  }

  countSteps(taken: number): void {
    const { work } = this.state;
    const { steps: limit, stepWindow } = PROTOCOL_LIMITS;
    const windowIndex = Math.floor(this.steady / stepWindow);
    const steps = taken + (work.windowIndex === windowIndex ? work.steps : 0);
    this.state.work = { windowIndex, steps };
    if (steps > limit) throw new ProtocolError({ cause: 'too-much-work', detail: '', limit });
  }

  private countUsage(effects: number, size: number): void {
    const { state } = this;
    const second = Math.floor(this.steady / SECOND);
    if (state.usage.second !== second) state.usage = { second, effects: 0, sent: 0 };
    const { usage } = state;
    usage.effects += effects;
    usage.sent += size;
    const { effectsPerSecond, sentPerSecond } = PROTOCOL_LIMITS;
    if (usage.effects > effectsPerSecond || usage.sent > sentPerSecond)
      throw new ProtocolError({ cause: 'message-storm', detail: '', limit: effectsPerSecond });
  }

  private replaceList(from: number, entries: readonly unknown[]): void {
    const { state } = this;
    if (from === state.list.length && entries.length === 0) return;
    for (const entry of state.list.splice(from)) state.listSize -= entry.length;
    for (const entry of entries) {
      const json = JSON.stringify(entry);
      state.list.push(json);
      state.listSize += json.length;
    }
    assertSizeWithinLimit('node.list', state.listSize, PROTOCOL_LIMITS.list);
    this.listChangedFrom = Math.min(this.listChangedFrom, from);
  }

  private print(parts: readonly unknown[]): void {
    const { logLine, logLines } = PROTOCOL_LIMITS;
    const whole = parts.join(' ');
    const text = whole.length > logLine ? `${whole.slice(0, logLine)}…` : whole;
    const now = Math.floor(this.input.now / MILLISECOND);
    this.state.printed = [...this.state.printed.slice(1 - logLines), { now, text }];
  }
}
