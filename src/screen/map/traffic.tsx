/** Draws the background clients and request queues. Only this part of the map re-renders on every worker update. */
import { useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { isServed, trafficOf } from '../../engine/internal.ts';
import type { OperationRecord, Scenario } from '../../engine/internal.ts';
import { isAbout, focusOf, focusOptions } from '../../app/run/focus.ts';
import { RunningCount } from '../../app/run/running-count.ts';
import type { State } from '../../app/state/state.ts';
import { crowdSpots, type ClientOutcome } from '../../map/render/crowd.ts';
import type { Rect } from '../../map/render/geometry.ts';
import type { MapLayout } from '../../map/render/layout.ts';
import type { SignModel } from '../../map/render/map-model.ts';
import { placeName } from '../../i18n/names.ts';
import { useApp, useScreen, useShell } from '../../kit/context.ts';
import { ClientMarks, QueueTag } from '../../map/components/map-crowd.tsx';
import { TextTag, useTagBoxes } from '../../map/components/map-tags.tsx';
import type { TrafficProps } from '../../map/components/map-stage.tsx';
import { AS_IMAGE } from '../../map/components/roles.ts';
import { useFlowWords } from '../../wording/use-flows.ts';
import { TrackPlace } from '../track/track-place.tsx';
import { useBlocks } from './use-blocks.ts';
import { useDoubleVoteTags } from './use-double-vote-tags.ts';
import { queueAt } from './data-tags.ts';
import { FlowLines } from './flow-lines.tsx';
import { trafficTags } from './traffic-tags.ts';

class LastEnded {
  readonly byClient: (OperationRecord | undefined)[] = [];

  onCompleted(operation: OperationRecord): void {
    if (operation.finishedIndex > (this.byClient[operation.client]?.finishedIndex ?? -1))
      this.byClient[operation.client] = operation;
  }
}

const lastEnded = new RunningCount<LastEnded>();

function outcomeOf(last: OperationRecord | undefined): ClientOutcome {
  if (!last) return 'none';
  if (last.outcome === 'declined') return 'declined';
  if (isServed(last)) return 'answered';
  return last.outcome === 'failed' ? 'refused' : 'unknown';
}

function clientsByNode(
  scenario: Scenario,
  { nodes }: MapLayout,
  moved: State['summary']['faults']['moved'],
) {
  const byNode = new Map<string, number[]>();
  const focus = focusOf(scenario);
  const isShown = focusOptions(scenario).length > 1 ? isAbout(focus) : () => true;
  for (const [index, { id, site, host, service, workload }] of scenario.clients.entries()) {
    if (!workload?.keys.some((key) => isShown({ service, op: { f: 'read', key } }))) continue;
    const node = moved[id] ?? (nodes[site] ? site : host);
    byNode.set(node, [...(byNode.get(node) ?? []), index]);
  }
  return byNode;
}

/** Minimum queue length to draw. A single item is being processed, not waiting. */
const QUEUE_FROM = 2;

/** Queue lengths to show, by host. To avoid flicker, an emptied queue stays visible unless its host crashes. */
function useQueues(signs: readonly SignModel[]): ReadonlyMap<string, number> {
  const scenario = useApp((state) => state.scenario);
  const { hosts } = scenario;
  const queueLengths = useApp(({ summary }) => summary.meters.queueLengths);
  const lengths = new Map(signs.map((sign) => [sign.host, queueAt(sign, scenario, queueLengths)]));
  const [formed, setFormed] = useState({ hosts, at: [] as readonly string[] });
  const before = formed.hosts === hosts ? formed.at : [];
  const now = [...lengths].filter(
    ([host, length]) => length >= QUEUE_FROM || before.includes(host),
  );
  if (now.length > before.length) setFormed({ hosts, at: now.map(([host]) => host) });
  const down = new Set(
    signs.filter(({ statusLight }) => statusLight === 'crashed').map(({ host }) => host),
  );
  return new Map(now.filter(([host]) => !down.has(host)));
}

/** Places the background clients in the room that the labels leave, if they are drawn. */
function useCrowd({ layout, occupiedAreas }: TrafficProps, isDrawn: boolean) {
  const scenario = useApp((state) => state.scenario);
  const moved = useApp(({ summary }) => JSON.stringify(summary.faults.moved));
  const taken = JSON.stringify(isDrawn ? occupiedAreas : []);
  return useMemo(() => {
    const byNode = clientsByNode(scenario, layout, JSON.parse(moved) as Record<string, string>);
    const counts = new Map([...byNode].map(([node, { length }]) => [node, length]));
    return { byNode, ...crowdSpots(layout, counts, JSON.parse(taken) as Rect[]) };
  }, [layout, scenario, moved, taken]);
}

export function MapTraffic(props: TrafficProps) {
  const { layout, signs } = props;
  const { words, system } = useShell();
  const mode = useApp((state) => state.mode);
  const flowContext = useFlowWords();
  const scenario = useApp((state) => state.scenario);
  const summary = useApp((state) => state.summary);
  const isMoney = focusOf(scenario).valueKind === 'rupees';
  const isSmall = layout.kind === 'phone';
  // Under light traffic the replicas' labels already say who is answered.
  const hasMarks = useApp(({ run }) => (trafficOf(run) ?? 'heavy') === 'heavy') || layout.zoom > 1;
  // In a story the counts are in the mechanism view and the table.
  const isStory = useScreen(({ storyMap }) => storyMap !== null);
  const queues = useQueues(signs);
  const blocks = useBlocks();
  const doubleVote = useDoubleVoteTags();
  const traffic = trafficTags(
    { words, flowContext, systemText: system?.text, isSmall, isStory },
    { scenario, summary, mode },
    signs,
    queues,
    blocks?.blockTags(blocks.text, summary, signs, isSmall || isStory),
  );
  const tags = [...doubleVote, ...traffic];
  const boxes = useTagBoxes('traffic', tags);
  const { byNode, radius, spots } = useCrowd(
    props,
    !isStory && (hasMarks || summary.flows !== undefined),
  );
  const pending = new Set(summary.flows?.pending);
  const retrying = new Set(summary.congestion?.retrying);
  const outcomeAt = (client: number): ClientOutcome => {
    const { host, workload } = scenario.clients[client]!;
    if (isMoney && summary.belowZero?.[host]?.includes(workload!.keys[0]!)) return 'overdrawn';
    if (retrying.has(client)) return 'refused';
    if (pending.has(client)) return 'unknown';
    const outcome = outcomeOf(last[client]);
    // Show a timed-out payment as answered once it is no longer pending: the client has polled for its outcome.
    return outcome === 'unknown' && summary.flows && last[client]?.op.f === 'update'
      ? 'answered'
      : outcome;
  };
  const spotOf = new Map(
    [...byNode].flatMap(([node, clients]) => clients.map((one, i) => [one, spots.get(node)?.[i]])),
  );
  const last = lastEnded.counterFor(summary.operations, () => new LastEnded()).byClient;
  return (
    <>
      {!isStory && <FlowLines layout={layout} spots={spotOf} />}
      {[...byNode].map(([node, clients]) => {
        const outcomes = clients.map(outcomeAt);
        const count = (outcome: ClientOutcome) => outcomes.filter((one) => one === outcome).length;
        const label = words.map.clients({
          place: placeName(words, node),
          clients: clients.length,
          answered: count('answered') + count('declined'),
          refused: count('refused'),
          timedOut: count('unknown'),
        });
        return (
          <g key={node} className="map-clients" data-node={node} {...AS_IMAGE} aria-label={label}>
            {hasMarks && !isStory && (
              <ClientMarks spots={spots.get(node) ?? []} outcomes={outcomes} radius={radius} />
            )}
          </g>
        );
      })}
      {props.tagLayer && createPortal(<TrackPlace part={layout} />, props.tagLayer)}
      {props.tagLayer &&
        createPortal(
          tags.map((tag, i) => {
            const rect = boxes[i]?.rect;
            if (!rect) return null;
            return tag.iconWidth ? (
              <QueueTag key={tag.id} {...tag} rect={rect} queueLength={queues.get(tag.subject)!} />
            ) : (
              <TextTag key={tag.id} {...tag} rect={rect} />
            );
          }),
          props.tagLayer,
        )}
    </>
  );
}
