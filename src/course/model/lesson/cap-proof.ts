/**
 * The CAP proof (Gilbert and Lynch 2002, theorem 1) as an exercise.
 *
 * The proof has two partitioned replicas and two executions ("worlds"). In one execution the first
 * replica receives a payment, and in the other it does not. In both, the second replica is then
 * asked for the balance. The learner chooses what the replicas reply. Each execution is simulated
 * with those replies, and checked for linearizability.
 */
import type { Micros } from '../../../engine/model.ts';
import { findProofRequests, isConsistentAndAvailable } from './proof-world.ts';
import type { ProofExecution } from './proof-world.ts';
import { holdsOnlyNumbers } from '../../../engine/scenario/key-operations.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Intervention, Run } from '../../../engine/scenario/types.ts';

type Invocation = Extract<Intervention, { kind: 'invoke' }>;

/** The run on which the CAP proof exercise is based, with its payment and its read (`check`). */
export interface ProofSetup {
  readonly run: Run;
  readonly until: Micros;
  readonly payment: Invocation;
  readonly check: Invocation;
  /** The balance before and after the payment. */
  readonly balances: readonly number[];
}

/** How the two replicas reply in one answer to the CAP proof exercise. */
export interface ProofReplies {
  /** In the CAP proof exercise, whether the replica that gets the payment accepts it or refuses it. */
  readonly confirms: boolean;
  /**
   * The balance that the second replica returns to the read, or null if it refuses. This replica is
   * cut off from the one that gets the payment.
   */
  readonly replyValue: number | null;
}

/**
 * Extracts the setup of the CAP proof exercise from a simulation. Returns null unless the run has a
 * payment followed by a read, and the service stores only plain numbers.
 */
export function proofSetupIn(simulation: Simulation): ProofSetup | null {
  const { run, now: until, scenario } = simulation;
  const asked = findProofRequests(run);
  if (!asked) return null;
  const { payment, check, amount } = asked;
  const { service } = scenario.clients.find(({ id }) => id === check.client)!;
  const { data } = simulation.initialContent(service, check.request.key);
  if (data === null || !holdsOnlyNumbers(scenario.services[service]!)) return null;
  return { run, until, payment, check, balances: [data, data - amount] };
}

function worldOf(
  { run: given, until, payment, check }: ProofSetup,
  answers: ProofReplies,
  pays: boolean,
) {
  const answer = ({ at, client }: Invocation, replyValue: number | null): Intervention => ({
    kind: 'answer',
    at,
    client,
    ...(replyValue !== null && { replyValue }),
  });
  const interventions = given.interventions.flatMap((intervention) => {
    if (intervention === check) return [answer(check, answers.replyValue), intervention];
    if (intervention !== payment) return [intervention];
    if (!pays) return [];
    return answers.confirms ? [intervention] : [answer(payment, null), intervention];
  });
  const run = { ...given, interventions };
  const simulation = createSimulation(run);
  simulation.runUntil(until);
  const refused = simulation.manualOperations
    .filter(({ outcome }) => outcome !== 'ok' && outcome !== 'declined')
    .map(({ client }) => simulation.scenario.clients[client]!.id);
  const linearizable = simulation.measures().violations.length === 0;
  return {
    pays,
    run,
    from: payment.at - 1,
    until,
    refused,
    oneStory: linearizable,
  } satisfies ProofExecution;
}

export interface ProofAttempt {
  readonly answers: ProofReplies;
  /**
   * The two executions in the proof of the CAP theorem: one with a payment and one without. A replica on the other side
   * of the partition cannot tell them apart.
   */
  readonly worlds: readonly ProofExecution[];
}

/**
 * Simulates every plausible answer to the CAP proof exercise, once with a payment and once without. An answer says
 * whether to confirm the payment and what to return to a read.
 */
export const checkAllProofReplies = (setup: ProofSetup): readonly ProofAttempt[] =>
  [true, false]
    .flatMap((confirms) =>
      [...setup.balances, null].map((replyValue) => ({ confirms, replyValue })),
    )
    .map((answers) => ({
      answers,
      worlds: [true, false].map((pays) => worldOf(setup, answers, pays)),
    }));

/**
 * Counts the answers to the CAP proof exercise that are consistent and available in both of its
 * executions, with and without the payment.
 *
 * Normally the replica that serves the read is cut off, so it must give the same reply in both. If
 * `hears` is true, that replica learns whether there was a payment, so its two replies may differ.
 */
export function countValidProofReplies(setup: ProofSetup, hears: boolean): number {
  const all = checkAllProofReplies(setup);
  const isSoundUnpaid = ({ worlds }: ProofAttempt): boolean => isConsistentAndAvailable(worlds[1]!);
  return all
    .filter(({ worlds }) => isConsistentAndAvailable(worlds[0]!))
    .filter((attempt) => (hears ? all.some(isSoundUnpaid) : isSoundUnpaid(attempt))).length;
}
