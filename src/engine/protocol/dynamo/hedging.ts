/**
 * Implements hedged requests. If a coordinator still lacks its quorum after `hedgeAfter`, it sends
 * the request to every live replica that has not answered. Asking just one more replica, as
 * speculation.ts does, is not enough when two replicas have just failed.
 */
import type { OperationId, ReplicaId } from '../../model.ts';
import { isAlive } from './failure-detector.ts';
import { keyPlacementOf } from './placement.ts';
import { sendReadRepair } from './read-repair.ts';
import { isOwner } from './store.ts';
import type { CoordinatedOperation, DynamoStep } from './types.ts';

/**
 * A coordinator hedges up to three times in each phase of an operation. One round is not enough,
 * because its messages can be lost while the network is still rerouting after a fault. Endless
 * rounds would make an overload worse.
 */
const ROUNDS = [1, 2, 3];

export const hedgeTimerNames = (operation: OperationId) =>
  ROUNDS.map((round) => `operation/${operation}/hedge/${round}` as const);

/**
 * Sets the timer for the next round of hedging, if hedging is on and a round is left. Call this
 * when a phase of the operation starts to wait for other replicas.
 */
export function scheduleHedge(
  { config, out }: DynamoStep,
  operation: OperationId,
  roundsDone = 0,
): void {
  const timer = config.hedgeAfter > 0 && hedgeTimerNames(operation)[roundsDone];
  if (timer) out.setTimer(timer, config.hedgeAfter, config.hedgeAfter);
}

export function cancelHedge({ config, out }: DynamoStep, operation: OperationId): void {
  if (config.hedgeAfter > 0) for (const timer of hedgeTimerNames(operation)) out.cancelTimer(timer);
}

export function onHedgeTimer(step: DynamoStep, operation: OperationId, round: number): void {
  const waiting = step.state.coordinations.get(operation);
  if (!waiting || (waiting.kind !== 'repairing' && waiting.hasReplied)) return;
  if (waiting.kind === 'reading') readAgain(step, waiting);
  else if (waiting.kind === 'writing') writeAgain(step, waiting);
  else {
    const { key } = waiting.request.op;
    const owners = unansweredReplicas(step, key, waiting.upToDate).filter((replica) =>
      isOwner(step.state, key, replica),
    );
    sendReadRepair(step, waiting.newest, owners, operation);
  }
  scheduleHedge(step, operation, round);
}

const unansweredReplicas = (
  step: DynamoStep,
  key: string,
  answered: readonly ReplicaId[],
): ReplicaId[] =>
  keyPlacementOf(step, key).liveReplicas.filter(
    (replica) => replica !== step.state.self && !answered.includes(replica),
  );

function readAgain(
  step: DynamoStep,
  reading: Extract<CoordinatedOperation, { kind: 'reading' }>,
): void {
  const { id: operation, op } = reading.request;
  const { key } = op;
  const others = unansweredReplicas(
    step,
    key,
    reading.answers.map(({ from }) => from),
  );
  if (others.length === 0) return;
  const asked = [...new Set([...reading.askedReplicas, ...others])];
  step.out.note({ kind: 'coordinated', operation, key, phase: 'read', asked });
  for (const replica of others) step.out.send(replica, { kind: 'read-request', operation, key });
  step.state.coordinations.set(operation, { ...reading, askedReplicas: asked });
}

function writeAgain(
  { state, out }: DynamoStep,
  { write: { targets, version }, acked }: Extract<CoordinatedOperation, { kind: 'writing' }>,
): void {
  for (const { replica, owner } of targets)
    if (!acked.includes(replica) && isAlive(state, replica))
      out.send(replica, { kind: 'copy', owner, version });
}
