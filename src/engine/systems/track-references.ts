/** Checks that the clients and sites of a system's track (the route of a moving client) exist. */
import type { Scenario } from '../scenario/types.ts';
import { fieldConflict } from '../validation/checks.ts';
import { among, idsOf, unique } from './reference-checks.ts';
import type { Found } from './reference-checks.ts';
import type { TrackSettings } from './track.ts';

export function* trackProblems(track: TrackSettings, { sites, clients }: Scenario): Found {
  const writers = clients.filter(({ workload }) => workload?.writesTime);
  const rider = writers.find(({ id }) => id === track.client);
  const readers = clients.filter(
    (client) => client !== rider && (!rider || client.service === rider.service),
  );
  if (clients.some(({ id }) => id === track.client) && !rider)
    yield fieldConflict(
      'track.client',
      'together',
      `scenario.clients.${track.client}.workload.writesTime`,
    );
  else yield among('client', track.client, idsOf(writers), 'track.client');
  yield among('client', track.watcher, idsOf(readers), 'track.watcher');
  for (const end of ['fromSite', 'toSite'] as const)
    yield among('site', track[end], idsOf(sites), `track.${end}`);
  yield* unique([track.fromSite, track.toSite], () => 'track.toSite');
}
