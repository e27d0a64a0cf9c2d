/**
 * Shows the customers (background clients) of each place in a block beside the place's label. The
 * blocks are placed together with all other labels, so they cover nothing. Pressing a customer
 * opens the diagram of its last request.
 */
import { useMemo } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { createPortal } from 'react-dom';
import { focusOperationFilter, displayedDataOf, focusOptions } from '../../../app/run/focus.ts';
import type { State } from '../../../app/state/state.ts';
import type { Scenario } from '../../../engine/internal.ts';
import { personName, placeName } from '../../text/names.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { CustomerDots, CustomerFigure } from '../components/map-customers.tsx';
import type { TrafficProps } from '../components/map-stage.tsx';
import { usePlacedTags } from '../components/map-tags.tsx';
import { BUTTON_ROLE_PROPS, IMAGE_ROLE_PROPS } from '../components/roles.ts';
import { MIN_TARGET_PX, crowdCells, chooseCrowdLayout } from '../render/crowd.ts';
import type { ClientOutcome } from '../render/crowd.ts';
import { centreOf } from '../render/geometry.ts';
import type { Rect, Size } from '../render/geometry.ts';
import type { MapLayout } from '../render/layout.ts';
import type { TagModel } from '../render/map-model.ts';
import { createCustomerOutcomeLookup } from './customer-outcome.ts';
import { FlowLines } from './flow-lines.tsx';
import { loadLegendWords } from './text/load.ts';

/** Groups the indexes of the background clients by the map node at which they are drawn. */
function clientsByNode(
  scenario: Scenario,
  { nodes }: MapLayout,
  moved: State['summary']['faults']['moved'],
) {
  const byNode = new Map<string, number[]>();
  const focus = displayedDataOf(scenario);
  const isShown = focusOptions(scenario).length > 1 ? focusOperationFilter(focus) : () => true;
  for (const [index, { id, site, host, service, workload }] of scenario.clients.entries()) {
    if (!workload?.keys.some((key) => isShown({ service, op: { f: 'read', key } }))) continue;
    const node = moved[id] ?? (nodes[site] ? site : host);
    byNode.set(node, [...(byNode.get(node) ?? []), index]);
  }
  return byNode;
}

/**
 * Returns each place's customers and the cells in which they are drawn. A place has no cells if the
 * map has no room for its block.
 */
function usePlaces(layout: MapLayout) {
  const scenario = useApp((state) => state.scenario);
  const moved = useApp(({ summary }) => JSON.stringify(summary.faults.moved));
  const places = useMemo(() => {
    const byNode = clientsByNode(scenario, layout, JSON.parse(moved) as Record<string, string>);
    const most = Math.max(...[...byNode.values()].map(({ length }) => length));
    return [...byNode].map(([node, clients]) => ({
      node,
      clients,
      ...chooseCrowdLayout(layout, clients.length, most),
    }));
  }, [layout, scenario, moved]);
  const tags = places.map(({ node, size }): TagModel => ({
    id: `customers ${node}`,
    on: 'place',
    subject: node,
    text: '',
    size,
  }));
  const boxes = usePlacedTags('customers', tags);
  return places.map((place, index) => {
    const block = boxes[index]?.rect;
    const cells = block ? crowdCells(block, place.columns, place.clients.length) : [];
    return { ...place, block, cells };
  });
}

/**
 * Returns a function that builds the props of a customer's element. Normally the element is a
 * button that opens a panel explaining one request. But an embedded app has no panels, and in a
 * comparison only the first run has them. Without panels, the element is a plain image.
 */
function useExplaining() {
  const { app, mainApp = app } = useShell();
  const canExplain = useApp(({ embedded }) => !embedded && app === mainApp);
  return (requestId: number | undefined) => {
    if (!canExplain) return IMAGE_ROLE_PROPS;
    const explain = (): void => {
      if (requestId !== undefined) app.actions.openPanel('space-time', [requestId]);
    };
    return {
      ...BUTTON_ROLE_PROPS,
      'aria-disabled': requestId === undefined || undefined,
      onClick: explain,
      // Stop the map from also treating the press as a tap on a nearby cable.
      onPointerUp: (event: PointerEvent) => event.preventDefault(),
      onKeyDown: (event: KeyboardEvent) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        explain();
      },
    };
  };
}

/**
 * Returns the touch target for a block. A block may be too small for a finger, so the target
 * extends beyond the block, but not beyond the map.
 */
function targetAround(block: Rect, map: Size): Rect {
  const width = Math.max(MIN_TARGET_PX, block.width);
  const height = Math.max(MIN_TARGET_PX, block.height);
  const { x, y } = centreOf(block);
  return {
    x: Math.max(0, Math.min(map.width - width, x - width / 2)),
    y: Math.max(0, Math.min(map.height - height, y - height / 2)),
    width,
    height,
  };
}

/**
 * A whole block of customers can be a single button, which opens the diagram of one customer's
 * request. That customer is chosen by outcome, in this order of preference.
 */
const OUTCOME_PRIORITY: readonly ClientOutcome[] = ['wrong', 'refused', 'unknown', 'agreed'];

const mostNotableOutcome = (outcomes: readonly ClientOutcome[]): ClientOutcome | undefined =>
  OUTCOME_PRIORITY.find((outcome) => outcomes.includes(outcome)) ??
  outcomes.find((outcome) => outcome !== 'none');

function countOutcomes(outcomes: readonly ClientOutcome[]) {
  const count = (...kinds: ClientOutcome[]) =>
    outcomes.filter((outcome) => kinds.includes(outcome)).length;
  return {
    customers: outcomes.length,
    answered: count('right', 'wrong', 'agreed', 'answered', 'declined'),
    wrong: count('wrong'),
    refused: count('refused'),
    timedOut: count('unknown'),
  };
}

export function CustomersLayer({ layout, tagLayer }: TrafficProps) {
  const { words } = useShell();
  const text = useLazy(loadLegendWords);
  const scenario = useApp((state) => state.scenario);
  const summary = useApp((state) => state.summary);
  const places = usePlaces(layout);
  const explaining = useExplaining();
  if (!text || !tagLayer) return null;
  const outcomeOf = createCustomerOutcomeLookup({ scenario, summary });
  const lastOf = (client: number | undefined) => summary.lastRequests?.[client ?? -1];

  const figure = (client: number, cell: Rect) => {
    const last = lastOf(client);
    return (
      <CustomerFigure
        key={client}
        {...centreOf(cell)}
        width={0.8 * cell.width}
        outcome={outcomeOf(client)}
        isOld={!!last && last.finishedAt < summary.faultsChangedAt}
      />
    );
  };

  const customerButton = (client: number, cell: Rect, place: string) => {
    const name = personName(words, scenario.clients[client]!.id);
    return (
      <g
        key={client}
        className="map-customer"
        aria-label={`${name}, ${place}: ${text.marks[outcomeOf(client)]}`}
        {...explaining(lastOf(client)?.id)}
      >
        <rect {...cell} rx={4} />
        {figure(client, cell)}
      </g>
    );
  };

  const blockButton = (
    { clients, block, cells, hasFigures }: (typeof places)[number],
    place: string,
  ) => {
    const outcomes = clients.map(outcomeOf);
    const notable = mostNotableOutcome(outcomes);
    const label = text.customers({ place, ...countOutcomes(outcomes) });
    if (!block) return <g {...IMAGE_ROLE_PROPS} aria-label={label} />;
    return (
      <g
        className="map-customer"
        aria-label={label}
        {...explaining(notable && lastOf(clients[outcomes.indexOf(notable)])?.id)}
      >
        <rect {...targetAround(block, layout)} rx={4} />
        {hasFigures ? (
          cells.map((cell, index) => figure(clients[index]!, cell))
        ) : (
          <CustomerDots
            spots={cells.map(centreOf)}
            outcomes={outcomes}
            radius={0.38 * cells[0]!.width}
          />
        )}
      </g>
    );
  };

  const spots = new Map(
    places.flatMap(({ clients, cells }) =>
      cells.map((cell, index) => [clients[index]!, centreOf(cell)] as const),
    ),
  );
  return (
    <>
      <FlowLines layout={layout} spots={spots} />
      {createPortal(
        places.map((place) => {
          const { node, clients, cells, hasFigures } = place;
          // Make each figure its own button only if it is large enough to press. Figures may have
          // been shrunk to fit.
          const areButtons = hasFigures && Math.round(cells[0]?.width ?? 0) >= MIN_TARGET_PX;
          const name = placeName(words, node);
          return (
            <g key={node} className="map-clients" data-node={node}>
              {areButtons
                ? cells.map((cell, index) => customerButton(clients[index]!, cell, name))
                : blockButton(place, name)}
            </g>
          );
        }),
        tagLayer,
      )}
    </>
  );
}
