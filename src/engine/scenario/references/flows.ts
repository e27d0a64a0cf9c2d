import type { FlowCall, FlowStage, FlowTable } from '../../datatypes/flow/table.ts';
import { checkIds, fieldConflictFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { validationFailure } from '../../validation/problem.ts';

const TRANSITIONS = ['onOk', 'onDeclined', 'onOverload', 'onTimeout'] as const;

function checkName(among: object, what: string, id: string | undefined, path: string) {
  if (id === undefined || Object.hasOwn(among, id)) return null;
  return validationFailure('unknown-reference', path, {
    what,
    id,
    choices: Object.keys(among).join(', '),
  });
}

/**
 * Returns true for a call that completes or undoes an earlier call. Such calls are never declined.
 */
const followsUp = ({ act }: FlowCall): boolean => act === 'undo' || act === 'settle';

function checkCall({ request, calls }: FlowTable, call: FlowCall, at: string, path: string) {
  if (followsUp(call) && call.of === undefined) return validationFailure('missing', `${at}.of`);
  const idle = followsUp(call) ? 'amount' : 'of';
  if (idle in call) return validationFailure('contradicts', `${at}.${idle}`, { with: `${at}.act` });
  if (call.party && call.key) return fieldConflictFailure(`${at}.party`, 'either', `${at}.key`);
  if (call.party === 'payee' && request === 'pay')
    return validationFailure('contradicts', `${at}.party`, { with: `${path}.request` });
  const originals = Object.fromEntries(
    Object.entries(calls).filter(([, other]) => !followsUp(other)),
  );
  const unknownName = checkName(originals, 'call', call.of, `${at}.of`);
  if (unknownName || call.of === undefined) return unknownName;
  // A call that settles or undoes an earlier call (`call.of`) must have the same party, key and service as that call.
  const own = { party: 'payer', ...call };
  const original = { party: 'payer', ...calls[call.of]! };
  const field = (['party', 'key', 'service'] as const).find((name) => own[name] !== original[name]);
  return (
    field && fieldConflictFailure(`${at}.${field}`, 'differ', `${path}.calls.${call.of}.${field}`)
  );
}

function checkStage({ calls }: FlowTable, stage: FlowStage, at: string): ValidationFailure | null {
  const { call, reply, onOk, onDeclined } = stage;
  if (!call) {
    if (Object.keys(stage).some((field) => field !== 'reply' && field !== 'atRisk'))
      return validationFailure('missing', `${at}.call`);
    return reply ? null : validationFailure('missing', `${at}.reply`);
  }
  const unknownName = checkIds(call, new Set(Object.keys(calls)), 'call', `${at}.call`);
  if (unknownName) return unknownName;
  if (!onOk) return validationFailure('missing', `${at}.onOk`);
  if (!onDeclined && !call.every((name) => followsUp(calls[name]!)))
    return validationFailure('missing', `${at}.onDeclined`);
  return 'timeout' in stage === 'onTimeout' in stage
    ? null
    : fieldConflictFailure(`${at}.timeout`, 'together', `${at}.onTimeout`);
}

/**
 * Rejects a cycle among a payment's stages. A payment that returned to a stage would repeat its steps, maybe forever.
 */
function checkLoops({ stages, limit }: FlowTable, path: string): ValidationFailure | null {
  const cleared = new Set<string>();
  const visit = (name: string, before: readonly string[]): ValidationFailure | null => {
    if (cleared.has(name)) return null;
    const trail = [...before, name];
    for (const field of TRANSITIONS) {
      const next = stages[name]![field];
      if (next === undefined) continue;
      for (const id of limit && stages[next]!.atRisk ? [next, limit.onExceeded] : [next]) {
        const loop = trail.includes(id)
          ? validationFailure('endless', `${path}.stages.${name}.${field}`, { id })
          : visit(id, trail);
        if (loop) return loop;
      }
    }
    cleared.add(name);
    return null;
  };
  return Object.keys(stages).reduce<ValidationFailure | null>(
    (loop, name) => loop ?? visit(name, []),
    null,
  );
}

/**
 * Validates a flow: the state machine of a payment that is handled in stages which call other
 * services.
 */
export function checkFlow(table: FlowTable, path: string): ValidationFailure | null {
  const { calls, stages, start, limit, onCancel } = table;
  const checkTarget = (id: string | undefined, at: string) => checkName(stages, 'stage', id, at);
  const problem = [
    ...Object.entries(calls).map(([id, call]) =>
      checkCall(table, call, `${path}.calls.${id}`, path),
    ),
    checkTarget(start, `${path}.start`),
    checkTarget(onCancel, `${path}.onCancel`),
    checkTarget(limit?.onExceeded, `${path}.limit.onExceeded`),
    ...Object.entries(stages).flatMap(([id, stage]) => [
      checkStage(table, stage, `${path}.stages.${id}`),
      ...TRANSITIONS.map((field) => checkTarget(stage[field], `${path}.stages.${id}.${field}`)),
    ]),
  ].find(Boolean);
  if (problem) return problem;
  const clash = (field: string, other: string): ValidationFailure =>
    validationFailure('contradicts', `${path}.${field}`, { with: `${path}.stages.${other}` });
  // Reject an `onCancel` stage that calls another service. The call would need the payment's
  // amount, which is unknown if the cancellation arrives before the payment.
  if (onCancel && stages[onCancel]!.call) return clash('onCancel', `${onCancel}.call`);
  if (limit && stages[limit.onExceeded]!.atRisk)
    return clash('limit.onExceeded', `${limit.onExceeded}.atRisk`);
  if (limit && !Object.values(stages).some(({ atRisk }) => atRisk))
    return fieldConflictFailure(`${path}.limit`, 'together', `${path}.stages.*.atRisk`);
  return checkLoops(table, path);
}
