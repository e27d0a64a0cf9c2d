/** Lays out a payment's completed and upcoming calls to other services as a strip of boxes. */
import type { Micros, Scenario, FlowTable, Trail } from '../../engine/internal.ts';
import { placeName } from '../../i18n/names.ts';
import type { MarkKind } from '../../kit/icons/icons.tsx';
import { callName, callState } from '../../wording/flow-text.ts';
import type { FlowWords } from '../../wording/flow-text.ts';

interface CallStep {
  readonly id: string;
  /** The step's column in the diagram, from 1. An undo or commit shares the column of the step it applies to. */
  readonly column: number;
  /**
   * `undo` is a call that compensates an earlier call, and `settle` is one that commits an earlier call. `followed` is
   * a call that is later compensated or committed. Any other call is a `step`.
   */
  readonly role: 'step' | 'followed' | 'undo' | 'settle';
  /** The call's status icon. Absent if the call has not been made yet. */
  readonly mark?: MarkKind;
  readonly name: string;
  readonly serviceId: string;
  readonly state: string;
  readonly details: readonly string[];
}

/** The calls on a payment's happy path, starting at `stage`. Omits calls that commit or undo an earlier call. */
function planOf(table: FlowTable, stage = table.start): string[] {
  const { call = [], onOk } = table.stages[stage]!;
  const own = call.filter((name) => table.calls[name]!.of === undefined);
  return [...new Set([...own, ...(onOk === undefined ? [] : planOf(table, onOk))])];
}

/** Of the multi-step transactions that the scenario defines, the one with the most steps, if any. */
export const longestFlowIn = ({ services }: Scenario): FlowTable | undefined =>
  Object.values(services)
    .flatMap(({ keys = {} }) => Object.values(keys).flatMap(({ flow }) => flow ?? []))
    .toSorted((a, b) => planOf(b).length - planOf(a).length)[0];

/** Lists a payment's calls in time order, followed by the remaining steps of `plan`, if given. */
export function trailSteps(
  flowContext: FlowWords,
  trail: Trail | undefined,
  plan: FlowTable | undefined,
  now: Micros,
): CallStep[] {
  const { calls = [], stage = null } = trail ?? {};
  const planned = plan ? planOf(plan) : [];
  const columns = [...new Set([...planned, ...calls.map(({ name, of }) => of ?? name)])];
  const made = calls.map((call): CallStep => {
    const { name, act: intervention, of } = call;
    const isFollowed = calls.some((other) => other.of === name);
    const { mark, state, details } = callState(flowContext, call, now);
    const isRetried = call.attempts > 1 && mark !== 'failed';
    return {
      mark,
      state,
      // If upcoming steps (`plan`) are also drawn, save space by showing only the attempt count of a retried call.
      details: plan ? (isRetried ? [flowContext.text.trail.attempts(call.attempts)] : []) : details,
      id: name,
      column: columns.indexOf(of ?? name) + 1,
      role:
        intervention === 'undo' || intervention === 'settle'
          ? intervention
          : isFollowed
            ? 'followed'
            : 'step',
      name: callName(flowContext, plan ? { ...call, isMoney: false } : call, trail),
      serviceId: placeName(flowContext.words, call.service),
    };
  });
  if (!plan) return made;
  const ahead = planOf(plan, stage ?? plan.start);
  const open = (stage !== null && plan.stages[stage]!.call) || [];
  const toCome = planned
    .filter((name) => !calls.some((call) => call.name === name))
    .map((name): CallStep => {
      const { act: intervention, service = '' } = plan.calls[name]!;
      const state = open.includes(name) ? 'waiting' : ahead.includes(name) ? 'later' : 'skipped';
      return {
        id: name,
        column: columns.indexOf(name) + 1,
        role: 'step',
        name: callName(flowContext, { name, act: intervention, amount: 0, isMoney: false }),
        serviceId: placeName(flowContext.words, service),
        state: flowContext.text.trail.planned[state],
        details: [],
      };
    });
  return [...made, ...toCome];
}
