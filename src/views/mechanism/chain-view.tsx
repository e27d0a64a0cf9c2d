/** The log view where replicas agree on blocks: a row for each fork. */

import type { CellState, LogColumn } from '../../engine/internal.ts';
import { placeName } from '../../i18n/names.ts';
import { useApp } from '../../kit/context.ts';
import { cityIn } from '../../wording/sides.ts';
import { blockLanes } from './block-lanes.ts';
import type { BlockLanes, ChainLane } from './block-lanes.ts';
import { latitudeOf } from './labels.ts';
import type { Labels } from './labels.ts';
import { CountGrid } from './log/count-grid.tsx';
import type { CountedRow } from './log/count-grid.tsx';
import { Frame, RowName } from './parts.tsx';

/** Names a fork after its cities, or after its only host if the rest of that city follows another. */
function nameOf({ words, scenario }: Labels, { hosts, isDiscarded }: ChainLane): string {
  const cityOf = cityIn(scenario);
  const cities = scenario.hosts
    .filter(({ id }) => hosts.includes(id))
    .map(({ site }) => cityOf(site));
  const isPart = scenario.hosts.filter(({ site }) => cityOf(site) === cities[0]).length > 1;
  const places = hosts.length === 1 && isPart && !isDiscarded ? hosts : [...new Set(cities)];
  return places.map((place) => placeName(words, place)).join(', ');
}

function stateAt(lane: ChainLane, position: number): CellState | null {
  const { height, blocks, confirmed, isDiscarded, tally } = lane;
  const isOwn = position > height - blocks.length;
  if (position > height) return tally && position === height + 1 ? 'missing' : null;
  if (isDiscarded) return isOwn ? 'lost' : null;
  return position > confirmed ? 'waiting' : isOwn ? 'new' : 'shared';
}

/** A column for each height. The first block, which every chain starts with, has none. */
function columnsOf({ trunk, lanes }: BlockLanes): LogColumn[] {
  const length = Math.max(0, ...lanes.map(({ height, tally }) => height + (tally ? 1 : 0)));
  const chains = lanes.map(
    ({ blocks }) => new Map([...trunk, ...blocks].map((block) => [block.height, block])),
  );
  return Array.from({ length }, (_, at) => ({
    count: 1,
    cells: lanes.map((lane, row) => {
      const state = stateAt(lane, at + 1);
      return state && { state, clients: chains[row]!.get(at + 1)?.userClients ?? [] };
    }),
  }));
}

export function ChainView({ labels }: { readonly labels: Labels }) {
  const { text, scenario } = labels;
  const summary = useApp((state) => state.summary);
  if (!summary.blockTree) return null;
  const { trunk, lanes } = blockLanes(
    summary.blockTree,
    summary,
    (host) => -latitudeOf(scenario, host),
  );
  const byzantine = summary.blockTree.replicas.filter(({ isByzantine }) => isByzantine);
  const followed = lanes.filter(({ isDiscarded }) => !isDiscarded);
  const rows = lanes.map((lane): CountedRow => {
    const { blocks, isDiscarded, tally, hosts, height } = lane;
    const side = summary.groups.find((group) => group.hosts.includes(hosts[0]!))?.hosts;
    const liars = byzantine.filter(({ host }) => side?.includes(host)).length;
    // `lostWrites` does not say which fork a write was on, so the fork's own writes bound the count.
    const undone = Math.min(
      summary.lostWrites.length,
      blocks.reduce((sum, { writeCount }) => sum + writeCount, 0),
    );
    return {
      name: isDiscarded ? (
        <RowName name={text.log.roles.discarded} detail={nameOf(labels, lane)} isPlain />
      ) : (
        <RowName
          name={followed.length > 1 ? nameOf(labels, lane) : text.log.everybody}
          detail={liars > 0 ? String(hosts.length) : text.lanes.replicas(hosts.length)}
        >
          {liars > 0 && <b data-tone="bad">+ ◆ {text.log.liars(liars)}</b>}
        </RowName>
      ),
      status: (
        <>
          {tally ? (
            <>
              <span className="log-votes" data-tone="wait" aria-hidden="true">
                {Array.from({ length: tally.need }, (_, at) => (
                  <i
                    key={at}
                    data-cast={at < tally.have || undefined}
                    data-byzantine={
                      (at < tally.have && at >= hosts.length && liars > 0) || undefined
                    }
                  />
                ))}
              </span>
              <b data-tone="wait">{text.log.votes(tally.have, tally.need)}</b>
            </>
          ) : (
            <strong data-tone={isDiscarded ? 'bad' : 'plain'}>
              {text.log.blocks(isDiscarded ? blocks.length : height)}
            </strong>
          )}{' '}
          {isDiscarded && undone > 0 && <small data-tone="bad">{text.log.undone(undone)}</small>}
        </>
      ),
    };
  });
  const forks = lanes.flatMap(({ height, blocks }) =>
    blocks.length > 0 ? height - blocks.length : [],
  );
  const depth = Math.max(
    0,
    ...followed.map(({ height, confirmed }) => (confirmed > 0 ? height - confirmed : 0)),
  );
  return (
    <Frame
      labels={labels}
      title={text.log.chain}
      legend={text.log.blockKey}
      summary={depth > 0 && text.log.depth(depth)}
    >
      <CountGrid
        labels={labels}
        title={text.log.chain}
        columns={columnsOf({ trunk, lanes })}
        rows={rows}
        fork={forks.length > 1 ? Math.min(...forks) : null}
      />
    </Frame>
  );
}
