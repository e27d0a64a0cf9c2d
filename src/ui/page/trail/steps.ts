/** Arranges a payment's calls, and those that it has yet to make, as the boxes of the trail. */
import type { Micros, Scenario } from '../../../engine/index.ts';
import type { FlowTable, Trail } from '../../../engine/internal.ts';
import { placeName } from '../../../i18n/names.ts';
import type { MarkKind } from '../../base/icons/icons.tsx';
import { callName, callState } from '../../text/flow-text.ts';
import type { FlowWords } from '../../text/flow-text.ts';

interface Step {
  readonly id: string;
  /** Counted from 1. A follow-up has the column of the call that it undoes or settles. */
  readonly column: number;
  /** `followed` is a step that has a follow-up. */
  readonly role: 'step' | 'followed' | 'undo' | 'settle';
  /** Absent for a call that has not been made. */
  readonly mark?: MarkKind;
  readonly name: string;
  readonly service: string;
  readonly state: string;
  readonly details: readonly string[];
}

/** The calls that a payment makes from a stage on if all of them succeed, without follow-ups. */
export function planOf(table: FlowTable, stage = table.start): string[] {
  const { call = [], onOk } = table.stages[stage]!;
  const own = call.filter((name) => table.calls[name]!.of === undefined);
  return [...new Set([...own, ...(onOk === undefined ? [] : planOf(table, onOk))])];
}

/** Of the scenario's own tables, the one with the most steps. The built-in kinds have two at most. */
export const longestFlowIn = ({ services }: Scenario): FlowTable | undefined =>
  Object.values(services)
    .flatMap(({ keys = {} }) => Object.values(keys).flatMap(({ flow }) => flow ?? []))
    .toSorted((a, b) => planOf(b).length - planOf(a).length)[0];

/** The calls that were made, in time order, and then the other steps of `plan`, if it is given. */
export function trailSteps(
  speech: FlowWords,
  trail: Trail | undefined,
  plan: FlowTable | undefined,
  now: Micros,
): Step[] {
  const { calls = [], stage = null } = trail ?? {};
  const planned = plan ? planOf(plan) : [];
  const columns = [...new Set([...planned, ...calls.map(({ name, of }) => of ?? name)])];
  const made = calls.map((call): Step => {
    const { name, act, of } = call;
    const isFollowed = calls.some((other) => other.of === name);
    const { mark, state, details } = callState(speech, call, now);
    const isRetried = call.attempts > 1 && mark !== 'failed';
    return {
      mark,
      state,
      // The boxes of a plan are narrow, so they leave out the amount and the countdown.
      details: plan ? (isRetried ? [speech.says.trail.attempts(call.attempts)] : []) : details,
      id: name,
      column: columns.indexOf(of ?? name) + 1,
      role: act === 'undo' || act === 'settle' ? act : isFollowed ? 'followed' : 'step',
      name: callName(speech, plan ? { ...call, isMoney: false } : call),
      service: placeName(speech.words, call.service),
    };
  });
  if (!plan) return made;
  const ahead = planOf(plan, stage ?? plan.start);
  const open = (stage !== null && plan.stages[stage]!.call) || [];
  const toCome = planned
    .filter((name) => !calls.some((call) => call.name === name))
    .map((name): Step => {
      const { act, service = '' } = plan.calls[name]!;
      const state = open.includes(name) ? 'waiting' : ahead.includes(name) ? 'later' : 'skipped';
      return {
        id: name,
        column: columns.indexOf(name) + 1,
        role: 'step',
        name: callName(speech, { name, act, amount: 0, isMoney: false }),
        service: placeName(speech.words, service),
        state: speech.says.trail.planned[state],
        details: [],
      };
    });
  return [...made, ...toCome];
}
