/** A flow's table beyond its shape: every name exists, every result leads on, and no stage leads back. */
import type { FlowCall, FlowStage, FlowTable } from '../data/flow/table.ts';
import { checkIds, contradiction } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';

const TRANSITIONS = ['onOk', 'onDeclined', 'onOverload', 'onTimeout'] as const;

function checkName(among: object, what: string, id: string | undefined, path: string) {
  if (id === undefined || Object.hasOwn(among, id)) return null;
  return refused('unknown-reference', path, { what, id, choices: Object.keys(among).join(', ') });
}

/** These follow up an earlier call, and are never declined. */
const followsUp = ({ act }: FlowCall): boolean => act === 'undo' || act === 'settle';

function checkCall({ request, calls }: FlowTable, call: FlowCall, at: string, path: string) {
  if (followsUp(call) && call.of === undefined) return refused('missing', `${at}.of`);
  const idle = followsUp(call) ? 'amount' : 'of';
  if (idle in call) return refused('contradicts', `${at}.${idle}`, { with: `${at}.act` });
  if (call.party && call.key) return contradiction(`${at}.party`, 'either', `${at}.key`);
  if (call.party === 'payee' && request === 'pay')
    return refused('contradicts', `${at}.party`, { with: `${path}.request` });
  const originals = Object.fromEntries(Object.entries(calls).filter(([, one]) => !followsUp(one)));
  const stranger = checkName(originals, 'call', call.of, `${at}.of`);
  if (stranger || call.of === undefined) return stranger;
  // Anywhere else it would find nothing to undo, and report success.
  const [own, original] = [call, calls[call.of]!].map((one) => ({ party: 'payer', ...one }));
  const field = (['party', 'key', 'service'] as const).find((one) => own![one] !== original![one]);
  return field && contradiction(`${at}.${field}`, 'differ', `${path}.calls.${call.of}.${field}`);
}

function checkStage({ calls }: FlowTable, stage: FlowStage, at: string): Refused | null {
  const { call, reply, onOk, onDeclined } = stage;
  if (!call) {
    if (Object.keys(stage).some((field) => field !== 'reply' && field !== 'atRisk'))
      return refused('missing', `${at}.call`);
    return reply ? null : refused('missing', `${at}.reply`);
  }
  const stranger = checkIds(call, new Set(Object.keys(calls)), 'call', `${at}.call`);
  if (stranger) return stranger;
  if (!onOk) return refused('missing', `${at}.onOk`);
  if (!onDeclined && !call.every((name) => followsUp(calls[name]!)))
    return refused('missing', `${at}.onDeclined`);
  return 'timeout' in stage === 'onTimeout' in stage
    ? null
    : contradiction(`${at}.timeout`, 'together', `${at}.onTimeout`);
}

/** A call has the same result however often it is made, so a payment that enters a loop may never leave it. */
function checkLoops({ stages, limit }: FlowTable, path: string): Refused | null {
  const cleared = new Set<string>();
  const visit = (name: string, before: readonly string[]): Refused | null => {
    if (cleared.has(name)) return null;
    const trail = [...before, name];
    for (const field of TRANSITIONS) {
      const next = stages[name]![field];
      if (next === undefined) continue;
      for (const id of limit && stages[next]!.atRisk ? [next, limit.onExceeded] : [next]) {
        const loop = trail.includes(id)
          ? refused('endless', `${path}.stages.${name}.${field}`, { id })
          : visit(id, trail);
        if (loop) return loop;
      }
    }
    cleared.add(name);
    return null;
  };
  return Object.keys(stages).reduce<Refused | null>((loop, name) => loop ?? visit(name, []), null);
}

export function checkFlow(table: FlowTable, path: string): Refused | null {
  const { calls, stages, start, limit, onCancel } = table;
  const checkTarget = (id: string | undefined, at: string) => checkName(stages, 'stage', id, at);
  const problem = [
    ...Object.entries(calls).map(([id, one]) => checkCall(table, one, `${path}.calls.${id}`, path)),
    checkTarget(start, `${path}.start`),
    checkTarget(onCancel, `${path}.onCancel`),
    checkTarget(limit?.onExceeded, `${path}.limit.onExceeded`),
    ...Object.entries(stages).flatMap(([id, stage]) => [
      checkStage(table, stage, `${path}.stages.${id}`),
      ...TRANSITIONS.map((field) => checkTarget(stage[field], `${path}.stages.${id}.${field}`)),
    ]),
  ].find(Boolean);
  if (problem) return problem;
  const clash = (field: string, other: string): Refused =>
    refused('contradicts', `${path}.${field}`, { with: `${path}.stages.${other}` });
  // A payment that was cancelled before it arrived has no amount to call anybody with.
  if (onCancel && stages[onCancel]!.call) return clash('onCancel', `${onCancel}.call`);
  if (limit && stages[limit.onExceeded]!.atRisk)
    return clash('limit.onExceeded', `${limit.onExceeded}.atRisk`);
  if (limit && !Object.values(stages).some(({ atRisk }) => atRisk))
    return contradiction(`${path}.limit`, 'together', `${path}.stages.*.atRisk`);
  return checkLoops(table, path);
}
