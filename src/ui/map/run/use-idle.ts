import { useShallow } from 'zustand/shallow';
import type { CollapsibleItems } from '../render/collapsed.ts';
import type { MapModel } from '../render/map-model.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import { useApp, useScreen } from '../../kit/context.ts';
import { shownPhones } from '../../kit/screen.ts';

/**
 * Returns the items that the map may hide: the playground's clients that have no phone on screen
 * and have done nothing, and the places that have only such clients.
 *
 * Returns undefined if the map must show everything, for example to mark a fault between two hosts.
 * For a story (a lesson or demo), which chooses its own clients and places, the lists are empty, so
 * that only racks collapse.
 */
export function useIdleMapItems({
  places = [],
  clients: people,
}: MapModel): CollapsibleItems | undefined {
  const scenario = useApp((state) => state.scenario);
  const isStory = useScreen(({ storyMap }) => storyMap !== null);
  const shown = useScreen(
    useShallow((all) => shownPhones(all, people).map(({ client }) => client)),
  );
  const clients = useApp(
    useShallow(({ run, summary: { phones, faults } }) =>
      isPlayground(run) && faults.blocked.length + faults.held.length === 0
        ? phones
            .filter(
              ({ client, lastOperation }) =>
                !lastOperation && !faults.moved[client] && !shown.includes(client),
            )
            .map(({ client }) => client)
        : undefined,
    ),
  );
  if (isStory) return { clients: [], nodes: [] };
  if (!clients) return undefined;
  const active = scenario.clients.filter(({ id }) => !clients.includes(id));
  const nodes = places.map(({ node }) => node);
  return { clients, nodes: nodes.filter((node) => !active.some(({ site }) => site === node)) };
}
