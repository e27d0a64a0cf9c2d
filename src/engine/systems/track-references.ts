/** Checks that the clients and sites of a system's track (the route of a moving client) exist. */
import type { Scenario } from '../scenario/types.ts';
import { fieldConflictFailure } from '../validation/checks.ts';
import { checkIdIsKnown, idsOf, checkUniqueIds } from './reference-checks.ts';
import type { CheckResults } from './reference-checks.ts';
import type { TrackSettings } from './track.ts';

export function* checkTrackSettings(
  track: TrackSettings,
  { sites, clients }: Scenario,
): CheckResults {
  const writers = clients.filter(({ workload }) => workload?.writesTime);
  const rider = writers.find(({ id }) => id === track.client);
  const readers = clients.filter(
    (client) => client !== rider && (!rider || client.service === rider.service),
  );
  if (clients.some(({ id }) => id === track.client) && !rider)
    yield fieldConflictFailure(
      'track.client',
      'together',
      `scenario.clients.${track.client}.workload.writesTime`,
    );
  else yield checkIdIsKnown('client', track.client, idsOf(writers), 'track.client');
  yield checkIdIsKnown('client', track.watcher, idsOf(readers), 'track.watcher');
  for (const end of ['fromSite', 'toSite'] as const)
    yield checkIdIsKnown('site', track[end], idsOf(sites), `track.${end}`);
  yield* checkUniqueIds([track.fromSite, track.toSite], () => 'track.toSite');
}
