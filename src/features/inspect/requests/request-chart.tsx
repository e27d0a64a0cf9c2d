import { least, scaleLinear } from 'd3';
import { memo, useMemo } from 'react';
import type { MouseEvent } from 'react';
import { SECOND } from '../../../engine/internal.ts';
import type { ListedRequest, RequestFilter, RequestList } from '../../../engine/internal.ts';
import { exactMoment, exactSeconds } from '../../../i18n/format.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { useApp, useShell } from '../../../ui/base/context.ts';
import { useBreakpoint } from '../../../ui/base/use-breakpoint.ts';
import type { ViewProps } from '../tab.ts';
import { lanesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import { useSideColours } from './side-colours.ts';

/** The clients of a shared lane are spread over at most this many lines. */
const MOST_LINES = 3;
/** In percent of the width. A label beyond this would stick out. */
const LAST_TICK = 90;
const LEAST_SPAN = SECOND / 10;

const endOf = ({ record, dueAt }: ListedRequest): number =>
  record?.outcome ? record.finishedAt : dueAt;

interface Props extends ViewProps {
  readonly list: RequestList;
  readonly filter: RequestFilter;
  readonly selected: number;
  readonly onSelect: (row: number) => void;
}

/** A bar for each request around the list's position, from when it was due until it ended. */
export function RequestChart({ text, list, filter, selected, onSelect }: Props) {
  const { app, words } = useShell();
  const { clients, sites } = useApp((state) => state.scenario);
  const colours = useSideColours();
  const isCompact = useBreakpoint('compact');
  const { requests } = list;
  const { lanes, from, to, x } = useMemo(() => {
    const start = Math.min(...requests.map(({ dueAt }) => dueAt));
    const end = Math.max(start + LEAST_SPAN, ...requests.map(endOf));
    return {
      lanes: lanesOf(requests),
      from: start,
      to: end,
      x: scaleLinear([start, end], [1, 96]),
    };
  }, [requests]);
  // Bars are too small for a finger, so a press takes the nearest in its lane.
  const selectNearest = ({ bars }: Lane, { currentTarget, clientX, clientY }: MouseEvent): void => {
    const nearest = least(bars.keys(), (at) => {
      const { left, right, top, bottom } = currentTarget.children[at]!.getBoundingClientRect();
      return Math.hypot(Math.max(0, left - clientX, clientX - right), (top + bottom) / 2 - clientY);
    });
    onSelect(list.from + bars[nearest!]!);
  };
  return (
    <figure
      className="request-chart"
      aria-label={text.requests.chart({ from: exactMoment(from), to: exactMoment(to) })}
    >
      <div className="request-lanes">
        {lanes.map((lane, index) => {
          const { place, side } = lane;
          const client = lane.clients.length === 1 ? lane.clients[0] : undefined;
          return (
            <div
              key={lane.key}
              className="request-lane"
              data-cut={(index > 0 && lanes[index - 1]!.side !== side) || undefined}
            >
              <button
                type="button"
                title={text.requests.filter}
                onClick={() =>
                  app.actions.openRequests({
                    ...filter,
                    ...(client === undefined ? { place } : { client }),
                  })
                }
              >
                <b style={{ color: colours[side ?? -1] }}>
                  {client === undefined
                    ? text.requests.clients({ n: lane.clients.length })
                    : personName(words, clients[client]?.id ?? '')}
                </b>{' '}
                {shortPlaceName(words, sites[place]?.id ?? '')}
              </button>
              <div aria-hidden="true" onClick={(event) => selectNearest(lane, event)}>
                <Bars lane={lane} requests={requests} x={x} selected={selected - list.from} />
              </div>
            </div>
          );
        })}
      </div>
      <div className="request-axis" aria-hidden="true">
        {x
          .ticks(isCompact ? 3 : 5)
          .filter((at) => x(at) < LAST_TICK)
          .map((at) => (
            <span key={at} style={{ left: `${x(at)}%` }}>{`${exactSeconds(at)}\u00a0s`}</span>
          ))}
      </div>
    </figure>
  );
}

const Bars = memo(function Bars({
  lane,
  requests,
  x,
  selected,
}: {
  readonly lane: Lane;
  readonly requests: readonly ListedRequest[];
  readonly x: (at: number) => number;
  readonly selected: number;
}) {
  const lines = Math.min(MOST_LINES, lane.clients.length);
  return lane.bars.map((index, key) => {
    const request = requests[index]!;
    const { client, outcome, dueAt, op } = request;
    const line = lane.clients.indexOf(client) % lines;
    const end = outcome === 'waiting' ? 100 : x(endOf(request));
    return (
      <i
        key={key}
        className="request-bar"
        data-outcome={outcome}
        data-write={op.f !== 'read' || undefined}
        data-selected={index === selected || undefined}
        style={{
          left: `${x(dueAt)}%`,
          width: `${end - x(dueAt)}%`,
          top: `${(100 * (line + 1)) / (lines + 1)}%`,
        }}
      />
    );
  });
});
