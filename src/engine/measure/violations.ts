/**
 * Runs the live linearizability checkers, and keeps the violations that have been found. It gives
 * three verdicts: for the whole run, for the time since the last switch of protocol, and for the
 * current "epoch". An epoch begins when the mode switches, or when the replicas converge after a
 * repair.
 */
import { LinearizabilityChecker, verdictSinceSwitch } from '../checker/linearizability.ts';
import type { Violation } from '../checker/verdict.ts';
import { ChunkedList } from '../history/chunked-list.ts';
import type { HistoryEvent, OperationRecord } from '../history/history.ts';
import type { Micros } from '../model.ts';
import type { FoundViolation, Measures, ViolationCause } from './measures.ts';

type CauseFinder = (violation: Violation) => ViolationCause;

export class ViolationRecorder {
  private readonly causeOf: CauseFinder;
  found = new ChunkedList<FoundViolation>();
  private checker = new LinearizabilityChecker();
  private epoch: Measures['epoch'] = { since: 0, switched: false, verdict: 'ok', violations: 0 };
  /**
   * For each service that has switched its protocol, the time of its last switch, and a checker for
   * the operations that began after it.
   */
  private readonly switches = new Map<string, { at: Micros; checker: LinearizabilityChecker }>();

  constructor(causeOf: CauseFinder) {
    this.causeOf = causeOf;
  }

  clone(causeOf: CauseFinder): ViolationRecorder {
    const copy = new ViolationRecorder(causeOf);
    copy.found = this.found.clone();
    copy.checker = this.checker.clone();
    copy.epoch = this.epoch;
    for (const [service, { at, checker }] of this.switches)
      copy.switches.set(service, { at, checker: checker.clone() });
    return copy;
  }

  measures(): Pick<Measures, 'verdict' | 'violations' | 'underRule' | 'epoch'> {
    const sinceSwitch = [...this.switches.values()].map(({ checker }) => checker);
    return {
      verdict: this.checker.verdict(),
      violations: this.found.items,
      underRule: verdictSinceSwitch(this.checker, sinceSwitch),
      epoch: this.epoch,
    };
  }

  startEpoch(since: Micros, switched: boolean): void {
    this.epoch = { since, switched, verdict: 'ok', violations: 0 };
  }

  onProtocolSwitch(at: Micros, service: string): void {
    this.switches.set(service, { at, checker: new LinearizabilityChecker(true) });
  }

  /** Passes a register's event to the checkers, and returns the violation that it reveals, if any. */
  check(event: HistoryEvent, wrongValue: Violation | null): Violation | null {
    const inWholeRun = this.checker.push(event, wrongValue);
    const later = this.switches.size > 0 ? this.switches.get(event.service) : undefined;
    const sinceSwitch = later ? later.checker.push(event, wrongValue) : inWholeRun;
    // `underRule` is the violation, if any, under the current protocol, that is, since the last
    // protocol switch. If the whole run is linearizable, so is any later part of it, so ignore
    // `sinceSwitch` in that case.
    const underRule = this.checker.verdict() === 'ok' ? null : sinceSwitch;
    // The whole-run checker and the checker since the last protocol switch can each miss a
    // violation that the other finds. Report either, but prefer the second (`underRule`).
    const violation = underRule ?? inWholeRun;
    if (violation) this.record(violation, !underRule);
    return violation;
  }

  /** Adds a violation on a merging wallet. `payment` is the one that the answer got wrong. */
  addForMergingWallet(violation: Violation, payment: OperationRecord): void {
    const lastSwitch = this.switches.get(payment.service);
    const isInherited = payment.invokedAt < (lastSwitch?.at ?? 0);
    this.checker.markViolated();
    if (!isInherited) lastSwitch?.checker.markViolated();
    this.record(violation, isInherited);
  }

  /** `isInherited` is true if the violation depends on operations from before a protocol switch. */
  private record(violation: Violation, isInherited: boolean): void {
    // Add the cause to `violation` in place. The checker no longer needs that object, and in V8
    // this is faster than copying it with a spread.
    const found = Object.assign(violation, { cause: this.causeOf(violation) });
    this.found.push(isInherited ? { ...found, inherited: true } : found);
    if (isInherited) return;
    const { since, switched, violations } = this.epoch;
    this.epoch = { since, switched, verdict: 'violated', violations: violations + 1 };
  }
}
