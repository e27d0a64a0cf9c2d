/** The blockchain strip below the map, and the matching badges on the replicas' value labels. */
import type { CSSProperties } from 'react';
import type { Scenario } from '../../engine/index.ts';
import type { VoteTally } from '../../engine/internal.ts';
import type { RunSummary } from '../../worker/shared/summary-types.ts';
import type { SignModel } from '../../map/render/map-model.ts';
import type { BlockMessages } from '../../i18n/blocks/en.ts';
import type { Messages } from '../../i18n/en.ts';
import { personInitial, placeName } from '../../i18n/names.ts';
import { useApp, useMessages, useScreen } from '../../kit/context.ts';
import { AS_IMAGE } from '../../map/components/roles.ts';
import { cityIn } from '../../wording/sides.ts';
import { blockLanes } from './block-lanes.ts';
import type { BlockLanes, Lane } from './block-lanes.ts';
import type { DataTag } from './data-tags.ts';
import './blocks.css';

/** Builds a badge for each replica's label on the map, showing its vote count, its chain height or "Byzantine". */
export function blockTags(
  strings: BlockMessages,
  { blockTree }: RunSummary,
  signs: readonly SignModel[],
  isSmall: boolean,
): DataTag[] {
  return signs.flatMap((sign): DataTag[] => {
    const hosts = (sign.replicas ?? [sign]).map(({ host }) => host);
    const here = blockTree?.replicas.filter(({ host }) => hosts.includes(host)) ?? [];
    const replica = here.find(({ isByzantine }) => isByzantine) ?? here[0];
    if (!blockTree || !replica) return [];
    const { host, tally, tip, isByzantine } = replica;
    // On a small map, only Byzantine replicas get a badge; the blockchain diagram already shows votes and heights.
    if (isSmall && !isByzantine) return [];
    const [tone, full] = isByzantine
      ? (['bad', strings.byzantine] as const)
      : tally
        ? (['wait', strings.votes(tally)] as const)
        : (['plain', strings.height(blockTree.blocks[tip]!.height)] as const);
    // A small map may have no room beside the replica's label, so the badge names its place.
    const text = isSmall ? strings.lies(sign.shortName) : full;
    return [{ id: `blocks ${sign.host}`, host, tone, text, full }];
  });
}

/** Minimum number of columns, so that a short chain's blocks are not stretched. */
const COLUMNS = { wide: 14, short: 8 };
/** Blocks are numbered only while the blockchain diagram has at most this many columns. */
const NUMBERED = { wide: 22, short: 10 };
/** Width of the vote count beside an undecided block, in columns of the blockchain diagram. */
const TALLY_COLUMNS = 4;

const endOf = ({ height, tally }: Lane): number => height + (tally ? TALLY_COLUMNS : 0);

/**
 * Names a blockchain fork after the cities of the hosts that hold it. A live fork held by a single host is named after
 * that host instead, if its city has other hosts.
 */
function nameOf(words: Messages, scenario: Scenario, { hosts, isDiscarded }: Lane): string {
  const cityOf = cityIn(scenario);
  const cities = scenario.hosts
    .filter(({ id }) => hosts.includes(id))
    .map(({ site }) => cityOf(site));
  const isPart = scenario.hosts.filter(({ site }) => cityOf(site) === cities[0]).length > 1;
  const places = hosts.length === 1 && isPart && !isDiscarded ? hosts : [...new Set(cities)];
  return places.map((place) => placeName(words, place)).join(', ');
}

function titleOf(
  text: BlockMessages,
  name: string,
  lane: Lane,
  { lostWrites }: RunSummary,
): readonly [string, string] {
  if (!lane.isDiscarded)
    return [name, lane.tally ? text.votes(lane.tally) : text.height(lane.height)];
  // Estimate how many writes were lost with this fork. `lostWrites` does not say which fork each write was on.
  const undone = Math.min(
    lostWrites.length,
    lane.blocks.reduce((sum, { writes }) => sum + writes, 0),
  );
  const discarded = text.discarded(lane.blocks.length);
  return undone > 0 ? [discarded, text.undone(undone)] : [name, discarded];
}

function latitudeOf({ hosts, sites }: Scenario, host: string): number {
  const site = hosts.find(({ id }) => id === host)?.site;
  return sites.find(({ id }) => id === site)?.lat ?? 0;
}

interface Columns {
  readonly first: number;
  readonly count: number;
  readonly isNumbered: boolean;
}

/** Chooses the range of block heights to draw. It ends at the newest block and goes back to include any fork. */
function columnsOf({ trunk, lanes }: BlockLanes, size: keyof typeof COLUMNS): Columns {
  const last = Math.max(0, ...lanes.map(endOf));
  const fork =
    trunk.at(-1)?.height ?? Math.min(...lanes.map(({ height, blocks }) => height - blocks.length));
  const first = Math.max(0, Math.min(lanes.length > 1 ? fork - 1 : last, last - COLUMNS[size] + 1));
  const count = Math.max(COLUMNS[size], last - first + 1);
  return { first, count, isNumbered: count <= NUMBERED[size] };
}

export function BlockStrip({
  text,
  short,
}: {
  readonly text: BlockMessages;
  readonly short: boolean;
}) {
  const words = useMessages();
  const scenario = useApp((state) => state.scenario);
  const summary = useApp((state) => state.summary);
  const isPresenterView = useScreen((screen) => screen.isPresenterView);
  if (!summary.blockTree) return null;
  const { trunk, lanes } = blockLanes(
    summary.blockTree,
    summary,
    (host) => -latitudeOf(scenario, host),
  );
  const columns = columnsOf({ trunk, lanes }, short || isPresenterView ? 'short' : 'wide');
  const [alone, ...others] = lanes.filter(({ isDiscarded }) => !isDiscarded);
  const titles = lanes.map((lane) => {
    const name =
      lane === alone && others.length === 0 ? text.everybody : nameOf(words, scenario, lane);
    return titleOf(text, name, lane, summary);
  });
  const confirmed = Math.max(0, ...lanes.map((lane) => lane.confirmed));
  const depth = alone && alone.confirmed > 0 ? alone.height - alone.confirmed + 1 : 1;
  const fork = lanes.length > 1 && trunk.at(-1);
  return (
    <div
      className="blocks"
      data-short={short || undefined}
      {...AS_IMAGE}
      aria-label={`${text.title}. ${titles.map((title) => title.join(': ')).join('. ')}`}
    >
      <p className="blocks-key">
        <b>{text.title}</b>
        <span data-state="confirmed">
          {depth > 1 ? text.confirmations(depth) : text.key.confirmed}
        </span>
        <span data-state="unconfirmed">{text.key.unconfirmed}</span>
        <span data-writes="">{text.key.writes}</span>
      </p>
      <div
        className="blocks-grid"
        style={{ '--columns': columns.count, '--lanes': lanes.length } as CSSProperties}
      >
        <Blocks
          lane={{ blocks: trunk, confirmed, isDiscarded: false }}
          columns={columns}
          gridRow="1 / -1"
        />
        {fork && (
          <span className="blocks-fork" style={{ gridColumn: fork.height - columns.first + 1 }} />
        )}
        {lanes.map((lane, row) => (
          <LaneRow
            key={row}
            lane={lane}
            title={titles[row]!}
            columns={columns}
            gridRow={`${row + 1}`}
          />
        ))}
      </div>
    </div>
  );
}

interface RowProps {
  readonly columns: Columns;
  readonly gridRow: string;
}

function LaneRow(
  props: RowProps & { readonly lane: Lane; readonly title: readonly [string, string] },
) {
  const { lane, title, columns, gridRow } = props;
  const after = (height: number): number => Math.max(1, height - columns.first + 2);
  return (
    <>
      <Blocks lane={lane} columns={columns} gridRow={gridRow} />
      {lane.tally && (
        <Votes
          tally={lane.tally}
          style={{ gridRow, gridColumn: `${after(lane.height)} / span ${TALLY_COLUMNS}` }}
        />
      )}
      <i className="blocks-line" style={{ gridRow, gridColumn: `${after(endOf(lane))} / -1` }} />
      <p className="blocks-lane" data-discarded={lane.isDiscarded || undefined} style={{ gridRow }}>
        <span>{title[0]}</span>
        <b>{title[1]}</b>
      </p>
    </>
  );
}

function Blocks(
  props: RowProps & { readonly lane: Pick<Lane, 'blocks' | 'confirmed' | 'isDiscarded'> },
) {
  const words = useMessages();
  const { blocks, confirmed, isDiscarded } = props.lane;
  const { first, isNumbered } = props.columns;
  return blocks
    .filter(({ height }) => height >= first)
    .map(({ id, height, writes, userClients }) => (
      <span
        key={id}
        className="block"
        data-state={isDiscarded ? 'discarded' : height <= confirmed ? 'confirmed' : 'unconfirmed'}
        data-writes={writes > 0 || undefined}
        style={{ gridRow: props.gridRow, gridColumn: height - first + 1 }}
      >
        {/* A block has room for one label. If it holds clients' payments, show their initials instead of its number. */}
        {userClients.length > 0 ? (
          <b>{[...new Set(userClients)].map((client) => personInitial(words, client)).join('')}</b>
        ) : (
          isNumbered && height
        )}
      </span>
    ));
}

/** The block that is being voted on, with a mark for each vote that it needs. */
function Votes({ tally, style }: { readonly tally: VoteTally; readonly style: CSSProperties }) {
  return (
    <span className="blocks-votes" style={style}>
      {Array.from({ length: tally.need }, (_, vote) => (
        <i key={vote} data-cast={vote < tally.have || undefined} />
      ))}
    </span>
  );
}
