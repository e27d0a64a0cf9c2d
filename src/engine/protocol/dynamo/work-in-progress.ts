/** Lists what a Dynamo replica is still working on, for `Protocol.workInProgress`. */
import type { OperationId, WorkInProgress } from '../../model.ts';
import type { PaxosRound } from './paxos/types.ts';
import type { CoordinatedOperation, DynamoState, DynamoVersion } from './types.ts';

function versionsInCoordination(coordination: CoordinatedOperation): readonly DynamoVersion[] {
  if (coordination.kind === 'reading') return coordination.answers.map(({ version }) => version);
  return [coordination.kind === 'writing' ? coordination.write.version : coordination.newest];
}

function versionsInRound(round: PaxosRound): readonly DynamoVersion[] {
  if (round.name === 'back-off') return [];
  if (round.name === 'read') return round.versions;
  if (round.name === 'prepare')
    return round.promises.flatMap(({ accepted }) => accepted?.version ?? []);
  return round.proposal.version ? [round.proposal.version] : [];
}

export function workInProgressOf(state: DynamoState): WorkInProgress {
  const { coordinations, undelivered, paxos } = state;
  const requests: OperationId[] = [...coordinations.keys(), ...paxos.proposers.keys()];
  const versions = [
    ...[...coordinations.values()].flatMap(versionsInCoordination),
    ...undelivered.map(({ version }) => version),
    ...[...paxos.proposers.values()].flatMap(({ round }) => versionsInRound(round)),
    ...[...paxos.acceptors.values()].flatMap(({ accepted }) => accepted?.version ?? []),
    ...[...paxos.pendingCommits.values()].map(({ version }) => version),
  ];
  return { requests, versions };
}
