import { useApp, useMessages } from '../../kit/context.ts';
import { personName } from '../../text/names.ts';
import { CustomerFigure } from '../components/map-customers.tsx';
import type { PersonFigureProps } from '../components/map-people.tsx';
import { usePlacedTags } from '../components/map-tags.tsx';
import { TAG_HEIGHT_EM } from '../render/labels.ts';
import type { MapLayout } from '../render/layout.ts';
import { createCustomerOutcomeLookup } from './customer-outcome.ts';
import type { State } from '../../../app/state/state.ts';

const indexOf = ({ scenario }: State, client: string): number =>
  scenario.clients.findIndex(({ id }) => id === client);

/**
 * Draws a client that the user controls as a figure, like the other customers, instead of as a pin.
 */
export function UserClientFigure({ client, at, radius }: PersonFigureProps) {
  const outcome = useApp((state) => {
    const index = indexOf(state, client);
    return index < 0 ? 'none' : createCustomerOutcomeLookup(state)(index);
  });
  const isOld = useApp((state) => {
    const last = state.summary.lastRequests?.[indexOf(state, client)];
    return !!last && last.finishedAt < state.summary.faultsChangedAt;
  });
  return <CustomerFigure {...at} width={1.5 * radius} outcome={outcome} isOld={isOld} />;
}

/** Draws the name of each client beside its figure on the map. */
export function CustomerNames({ layout }: { readonly layout: MapLayout }) {
  const words = useMessages();
  const tags = layout.clients.map(({ client }) => ({
    id: `name ${client}`,
    on: 'pin' as const,
    subject: client,
    text: personName(words, client),
  }));
  return usePlacedTags('names', tags).map((box, index) => {
    if (!box) return null;
    const { x, y, width, height } = box.rect;
    const size = height / TAG_HEIGHT_EM;
    return (
      <text
        key={tags[index]!.id}
        className="map-person-name"
        x={x + width / 2}
        y={y + height / 2 + 0.35 * size}
        fontSize={size}
        aria-hidden="true"
      >
        {tags[index]!.text}
      </text>
    );
  });
}
