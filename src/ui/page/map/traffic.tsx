/** Background clients and queues. They follow every slice, which the rest of the map does not. */
import { useCallback, useMemo, useState } from 'react';
import type { OperationRecord, Scenario } from '../../../engine/index.ts';
import { isAbout, lookedAt, sights } from '../../../store/run/looked.ts';
import { isAnswered } from '../../../store/run/recounts.ts';
import { RunningCount } from '../../../store/run/running-count.ts';
import type { State } from '../../../store/state/state.ts';
import { crowdSpots } from '../../../view/crowd.ts';
import type { ClientOutcome } from '../../../view/crowd.ts';
import type { Rect } from '../../../view/geometry.ts';
import type { MapLayout, StageSize } from '../../../view/layout.ts';
import type { SignModel } from '../../../view/map-model.ts';
import { tagSpot } from '../../../view/tags.ts';
import { placeName } from '../../../words/names.ts';
import { useApp, useWords } from '../../base/context.ts';
import { ClientMarks, QueueTag, TextTag, queueSize, tagSize } from '../../map/map-crowd.tsx';
import type { TrafficProps } from '../../map/map-stage.tsx';
import { AS_IMAGE } from '../../map/roles.ts';
import { useFlowWords } from '../../told/use-flows.ts';
import { dataTags, sumText } from './data-tags.ts';
import { FlowLines } from './flow-lines.tsx';

/** By client, the operation that ended last. */
class LastEnded {
  readonly of: (OperationRecord | undefined)[] = [];

  closed(one: OperationRecord): void {
    if (one.finishedIndex > (this.of[one.client]?.finishedIndex ?? -1)) this.of[one.client] = one;
  }
}

const lastEnded = new RunningCount<LastEnded>();

function outcomeOf(last: OperationRecord | undefined): ClientOutcome {
  if (!last) return 'none';
  if (isAnswered(last)) return 'answered';
  return last.outcome === 'failed' ? 'refused' : 'unknown';
}

/** Indices of the background clients, by the node that they are drawn at. */
function clientsByNode(
  scenario: Scenario,
  { nodes }: MapLayout,
  moved: State['slice']['faults']['moved'],
) {
  const byNode = new Map<string, number[]>();
  const looked = lookedAt(scenario);
  const isShown = sights(scenario).length > 1 ? isAbout(looked) : () => true;
  for (const [index, { id, site, host, service, workload }] of scenario.clients.entries()) {
    if (!workload?.keys.some((key) => isShown({ service, op: { f: 'read', key } }))) continue;
    const node = moved[id] ?? (nodes[site] ? site : host);
    byNode.set(node, [...(byNode.get(node) ?? []), index]);
  }
  return byNode;
}

/** One input is being worked on; with a second there is a queue. */
const QUEUE_FROM = 2;

/** The queues of the signs' hosts. One that has formed stays on the map, so that it does not flicker. */
function useQueues(signs: readonly SignModel[]): ReadonlyMap<string, number> {
  const hosts = useApp(({ scenario }) => scenario.hosts);
  const queues = useApp(({ slice }) => slice.meters.queues);
  const lengthAt = ({ host }: SignModel): number =>
    queues[hosts.findIndex(({ id }) => id === host)] ?? 0;
  const lengths = new Map(
    signs.map((sign) => [sign.host, Math.max(...(sign.copies ?? [sign]).map(lengthAt))]),
  );
  const [formed, setFormed] = useState({ hosts, at: [] as readonly string[] });
  const before = formed.hosts === hosts ? formed.at : [];
  const now = [...lengths].filter(
    ([host, length]) => length >= QUEUE_FROM || before.includes(host),
  );
  if (now.length > before.length) setFormed({ hosts, at: now.map(([host]) => host) });
  return new Map(now);
}

/** What the confirmed writes add up to, to compare with the signs. */
export function SumNote() {
  const speech = useFlowWords();
  const sum = useApp(({ slice }) => speech && sumText(speech, slice));
  return (
    <p className="signs-note sum-note" data-map-overlay="">
      {sum === null ? (
        '\u00a0'
      ) : (
        <span>
          <span className="only-wide">{speech?.says.map.confirmed}: </span>
          <b>{sum}</b>
        </span>
      )}
    </p>
  );
}

export function Traffic({ layout, signs, taken }: TrafficProps) {
  const words = useWords();
  const speech = useFlowWords();
  const scenario = useApp((state) => state.scenario);
  const slice = useApp((state) => state.slice);
  const { operations } = slice;
  const { isFlow } = lookedAt(scenario);
  const moved = JSON.stringify(slice.faults.moved);
  const queues = useQueues(signs);
  const queueText = useCallback(
    (n: number) => (isFlow && speech ? speech.says.map.queue(n) : String(n)),
    [isFlow, speech],
  );
  const signOf = (host: string) =>
    signs.find((sign) => (sign.copies ?? [sign]).some((one) => one.host === host))?.host;
  const texts = speech ? dataTags(speech, slice) : [];
  // A tag keeps its place while only its digits change.
  const shapes = texts.map(({ host, text }) => [signOf(host), text.replace(/\d/g, '0')]);
  const key = JSON.stringify([taken, [...queues.keys()], shapes]);
  const { byNode, tags, rects, radius, spots } = useMemo(() => {
    const [plates, queued, wanted] = JSON.parse(key) as [Rect[], string[], [string, string][]];
    plates.push(...layout.signs.map(({ rect }) => rect));
    const place = (host: string, size: StageSize): Rect | undefined => {
      const sign = layout.signs.find((one) => one.host === host);
      const rect = sign && tagSpot(sign.rect, size, layout, plates).rect;
      if (rect) plates.push(rect);
      return rect;
    };
    const placed = queued.flatMap((host) => {
      const rect = place(host, queueSize(layout, queueText(isFlow ? 10 : 100)));
      return rect ? [{ host, rect }] : [];
    });
    const beside = wanted.map(([host, text]) => place(host, tagSize(layout, text)));
    const clients = clientsByNode(scenario, layout, JSON.parse(moved) as Record<string, string>);
    const counts = new Map([...clients].map(([node, { length }]) => [node, length]));
    return { byNode: clients, tags: placed, rects: beside, ...crowdSpots(layout, counts, plates) };
  }, [layout, scenario, moved, key, queueText, isFlow]);
  const pending = new Set(slice.flows?.pending);
  const outcomeAt = (client: number): ClientOutcome => {
    const { host, workload } = scenario.clients[client]!;
    if (slice.belowZero?.[host]?.includes(workload!.keys[0]!)) return 'overdrawn';
    if (pending.has(client)) return 'unknown';
    const outcome = outcomeOf(last[client]);
    // A status check has told it since.
    return outcome === 'unknown' && slice.flows && last[client]?.op.f === 'update'
      ? 'answered'
      : outcome;
  };
  const spotOf = new Map(
    [...byNode].flatMap(([node, clients]) => clients.map((one, i) => [one, spots.get(node)?.[i]])),
  );
  const last = lastEnded.of(operations, () => new LastEnded()).of;
  return (
    <>
      <FlowLines layout={layout} spots={spotOf} />
      {[...byNode].map(([node, clients]) => {
        const outcomes = clients.map(outcomeAt);
        const count = (outcome: ClientOutcome) => outcomes.filter((one) => one === outcome).length;
        const label = words.map.clients({
          place: placeName(words, node),
          clients: clients.length,
          answered: count('answered'),
          refused: count('refused'),
          unknown: count('unknown'),
        });
        return (
          <g key={node} className="map-clients" data-node={node} {...AS_IMAGE} aria-label={label}>
            <ClientMarks spots={spots.get(node) ?? []} outcomes={outcomes} radius={radius} />
          </g>
        );
      })}
      {tags.map(({ host, rect }) => {
        const length = queues.get(host) ?? 0;
        const label = words.map.queue({ place: placeName(words, host), length });
        return (
          <QueueTag key={host} {...{ layout, rect, length, label }} text={queueText(length)} />
        );
      })}
      {texts.map(({ id, host, text, tone }, i) => {
        const rect = rects[i];
        const label = `${placeName(words, signOf(host) ?? host)}: ${text}`;
        return rect && <TextTag key={id} {...{ layout, rect, text, tone, label }} />;
      })}
    </>
  );
}
