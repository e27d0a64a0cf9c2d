import { least, scaleLinear } from 'd3';
import { memo, useMemo } from 'react';
import type { MouseEvent } from 'react';
import { SECOND } from '../../../engine/internal.ts';
import type { ListedRequest, RequestFilter, RequestList } from '../../../engine/internal.ts';
import { exactMoment } from '../../../i18n/format.ts';
import { personName, shortPlaceName } from '../../../i18n/names.ts';
import { useApp, useMessages, useShell } from '../../../kit/context.ts';
import { useBreakpoint } from '../../../kit/use-breakpoint.ts';
import type { ViewProps } from '../view-props.ts';
import { lanesOf, linesOf } from './lanes.ts';
import type { Lane } from './lanes.ts';
import { RequestAxis } from './request-axis.tsx';
import { useSideColours } from './side-colours.ts';

/** In percent of the chart's width. */
const LEAST_WIDTH = { wide: { read: 1.6, write: 2.4 }, compact: { read: 2.4, write: 4 } };
const LEAST_SPAN = SECOND / 10;

const endOf = ({ record, dueAt }: ListedRequest): number =>
  record?.outcome ? record.finishedAt : dueAt;

interface RequestChartProps extends ViewProps {
  readonly list: RequestList;
  readonly filter: RequestFilter;
  readonly selected: number;
  readonly onSelect: (row: number) => void;
}

/** A bar for each request around the list's position, from when it was due until it ended. */
export function RequestChart({ text, list, filter, selected, onSelect }: RequestChartProps) {
  const { app, words } = useShell();
  const { clients, sites } = useApp((state) => state.scenario);
  const colours = useSideColours();
  const { requests } = list;
  const { kind, since, until } = list.window;
  const reachesNow = until === null && list.offset + requests.length >= list.total;
  // The clock is read when the list changes, so that the bars are not laid out again in every frame.
  const { lanes, from, to, x, now } = useMemo(() => {
    const time = reachesNow ? app.store.getState().summary.time : null;
    const faultAt = kind === 'fault' && list.offset === 0 ? since : Infinity;
    const start = Math.min(faultAt, ...requests.map(({ dueAt }) => dueAt));
    const end = Math.max(start + LEAST_SPAN, time ?? 0, ...requests.map(endOf));
    return {
      lanes: lanesOf(requests),
      from: start,
      to: end,
      now: time,
      x: scaleLinear([start, end], [0, 96]),
    };
  }, [app, requests, reachesNow, kind, since, list.offset]);
  // Bars are too small for a finger, so a press takes the nearest in its lane.
  const selectNearest = (
    { requestIndices }: Lane,
    { currentTarget, clientX, clientY }: MouseEvent,
  ): void => {
    const nearest = least(requestIndices.keys(), (at) => {
      const { left, right, top, bottom } = currentTarget.children[at]!.getBoundingClientRect();
      return Math.hypot(Math.max(0, left - clientX, clientX - right), (top + bottom) / 2 - clientY);
    });
    onSelect(list.offset + requestIndices[nearest!]!);
  };
  return (
    <figure
      className="request-chart"
      aria-label={text.requests.chart({ startTime: exactMoment(from), endTime: exactMoment(to) })}
    >
      <div className="request-lanes">
        {lanes.map((lane, index) => {
          const { placeIndex, partitionSide } = lane;
          const client = lane.clientIds.length === 1 ? lane.clientIds[0] : undefined;
          return (
            <div
              key={lane.key}
              className="request-lane"
              data-cut={
                (index > 0 && lanes[index - 1]!.partitionSide !== partitionSide) || undefined
              }
            >
              <button
                type="button"
                title={text.requests.filter}
                onClick={() =>
                  app.actions.openRequests({
                    ...filter,
                    ...(client === undefined ? { place: placeIndex } : { client }),
                  })
                }
              >
                <b style={{ color: colours[partitionSide ?? -1] }}>
                  {client === undefined
                    ? text.requests.clients({ clientCount: lane.clientIds.length })
                    : personName(words, clients[client]?.id ?? '')}
                </b>{' '}
                {shortPlaceName(words, sites[placeIndex]?.id ?? '')}
              </button>
              <div aria-hidden="true" onClick={(event) => selectNearest(lane, event)}>
                <RequestBars
                  lane={lane}
                  requests={requests}
                  x={x}
                  selected={selected - list.offset}
                />
              </div>
            </div>
          );
        })}
      </div>
      <RequestAxis x={x} now={now} />
    </figure>
  );
}

const RequestBars = memo(function RequestBars({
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
  const words = useMessages();
  const leastWidth = LEAST_WIDTH[useBreakpoint('compact') ? 'compact' : 'wide'];
  // Other systems count seats or likes.
  const isMoney = words.outcome.sees({ valueSeen: 1 }).includes('₹');
  const bars = lane.requestIndices.map((index) => {
    const request = requests[index]!;
    const { outcome, dueAt, op } = request;
    const isWrite = op.f !== 'read';
    const left = x(dueAt);
    const end = outcome === 'waiting' ? 100 : x(endOf(request));
    const right = Math.max(end, left + leastWidth[isWrite ? 'write' : 'read']);
    return { index, outcome, isWrite, left, right };
  });
  const lines = linesOf(bars);
  return bars.map(({ index, outcome, isWrite, left, right }, key) => (
    <i
      key={key}
      className="request-bar"
      data-outcome={outcome}
      data-write={isWrite || undefined}
      data-money={(isWrite && isMoney) || undefined}
      data-selected={index === selected || undefined}
      style={{
        left: `${left}%`,
        width: `${right - left}%`,
        top: `${50 + lines[key]! * (isWrite ? 25 : 36)}%`,
      }}
    />
  ));
});
