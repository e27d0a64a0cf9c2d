import { typicalLatencyOf } from '../../engine/internal.ts';
import type { Fibre, LatencySpec, Scenario } from '../../engine/internal.ts';
import { withValue, removeEntity } from './draft/edits.ts';
import { defaultFibre } from './draft/draft.ts';
import { shortDuration, durationRange } from '../../ui/text/format.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import { fibreName, placeName } from '../../ui/text/names.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { useEditor } from './context.ts';
import {
  ChoiceField,
  EditorTextField,
  NameField,
  EditorNumberField,
  useEntityOptions,
} from './fields.tsx';
import { AddButton, CollapsibleItem, CollapsibleSection } from './folds.tsx';
import { LatencyField, OptionalLatencyField } from './latency-field.tsx';
import { withReplica } from './draft/places.ts';

/** Returns a function that appends an item to a list in the draft, then expands and focuses the new item. */
export function useAppendItem(): <
  L extends 'sites' | 'fibres' | 'hosts' | 'clients' | 'cuts' | 'timeline',
>(
  list: L,
  item: Scenario[L][number],
) => void {
  const { editor, draft } = useEditor();
  return (list, item) => {
    const at = draft[list].length;
    editor.edit(null, (now) => withValue(now, [list, at], item));
    editor.revealNewItem(`${list}.${at}`);
  };
}

export function SitesSection() {
  const words = useMessages();
  const { draft, text } = useEditor();
  return (
    <CollapsibleSection name="sites" itemCount={draft.sites.length}>
      {draft.sites.map(({ id, lon, lat }, i) => (
        <CollapsibleItem
          key={i}
          path={`sites.${i}`}
          title={placeName(words, id)}
          detail={`${lat ?? '?'}, ${lon ?? '?'}`}
          removeFrom={(now) => removeEntity(now, 'site', id)}
        >
          <NameField entity={{ kind: 'site', id }} />
          <EditorNumberField path={`sites.${i}.lon`} label={text.fields.lon} unit="none" />
          <EditorNumberField path={`sites.${i}.lat`} label={text.fields.lat} unit="none" />
          <EditorTextField path={`sites.${i}.region`} label={text.fields.region} optional />
        </CollapsibleItem>
      ))}
    </CollapsibleSection>
  );
}

/**
 * Formats a latency as a range such as "15–17 ms" if it is bounded, and otherwise as its median.
 * Returns '' if the latency is invalid.
 */
function latencyText(text: EditorMessages, latency: LatencySpec): string {
  const { least, median } = typicalLatencyOf(latency);
  if (!Number.isFinite(median)) return '';
  if (latency.kind === 'constant') return durationRange(least, least);
  if (latency.kind === 'uniform') return durationRange(latency.min, latency.max);
  return text.about({ approximateDuration: shortDuration(median) });
}

/**
 * Returns two sites that no fibre (network connection) joins yet, preferring the newest site. If
 * all sites are joined, returns the first two. Returns null if there are fewer than two sites.
 */
function endsForNewLink({ sites, fibres }: Scenario): readonly [string, string] | null {
  for (const [i, b] of [...sites.entries()].toReversed()) {
    for (const a of sites.slice(0, i)) {
      const joins = (fibre: Fibre) => [fibre.a, fibre.b].every((end) => [a.id, b.id].includes(end));
      if (!fibres.some(joins)) return [a.id, b.id];
    }
  }
  const [a, b] = sites;
  return a && b ? [a.id, b.id] : null;
}

/** Shows the editor's section for fibres, the network connections between sites. */
export function FibresSection() {
  const words = useMessages();
  const { draft, text } = useEditor();
  const append = useAppendItem();
  const places = useEntityOptions()(draft.sites);
  const ends = endsForNewLink(draft);
  const add = () => ends && append('fibres', defaultFibre(draft, ...ends));
  return (
    <CollapsibleSection
      name="fibres"
      itemCount={draft.fibres.length}
      fieldPaths={['fibres', 'paths']}
    >
      {draft.fibres.length === 0 && <p>{text.empty}</p>}
      {draft.fibres.map((fibre, i) => {
        const path = `fibres.${i}`;
        const between = text.between({
          fromPlace: placeName(words, fibre.a),
          toPlace: placeName(words, fibre.b),
        });
        return (
          <CollapsibleItem
            key={i}
            path={path}
            title={fibreName(words, fibre.id)}
            detail={`${between}, ${latencyText(text, fibre.latency)}`}
            removeFrom={(now) => removeEntity(now, 'fibre', fibre.id)}
          >
            <NameField entity={{ kind: 'fibre', id: fibre.id }} />
            <div className="edit-row">
              <ChoiceField path={`${path}.a`} label={text.fields.a} options={places} />
              <ChoiceField path={`${path}.b`} label={text.fields.b} options={places} />
            </div>
            <LatencyField path={`${path}.latency`} label={text.fields.latency} />
            <EditorNumberField
              path={`${path}.loss`}
              label={text.fields.loss}
              unit="percent"
              optional
            />
            <EditorNumberField
              path={`${path}.capacity`}
              label={text.fields.capacity}
              unit="kB"
              optional
            />
            <OptionalLatencyField
              path={`${path}.reverse`}
              checkboxLabel={text.reverse}
              label={text.fields.reverse}
              defaultLatency={fibre.latency}
            />
            {fibre.classes && <p className="second">{text.furtherSettings}</p>}
          </CollapsibleItem>
        );
      })}
      <AddButton label={text.add.fibre} lacks={!ends && 'twoPlaces'} onAdd={add} />
      {(draft.paths ?? draft.crossRegionDelay) !== undefined && (
        <p className="second">{text.furtherSettings}</p>
      )}
    </CollapsibleSection>
  );
}

export function HostsSection() {
  const words = useMessages();
  const { editor, draft, text } = useEditor();
  const places = useEntityOptions()(draft.sites);
  const free = draft.sites.findLast(({ id }) => !draft.hosts.some(({ site }) => site === id));
  const at = (free ?? draft.sites[0])?.id;
  const add = () => {
    if (at === undefined) return;
    editor.edit(null, (now) => withReplica(now, at));
    editor.revealNewItem(`hosts.${draft.hosts.length}`);
  };
  return (
    <CollapsibleSection name="hosts" itemCount={draft.hosts.length}>
      {draft.hosts.length === 0 && <p>{text.empty}</p>}
      {draft.hosts.map((host, i) => (
        <CollapsibleItem
          key={i}
          path={`hosts.${i}`}
          title={placeName(words, host.id)}
          detail={text.atPlace({ place: placeName(words, host.site) })}
          removeFrom={(now) => removeEntity(now, 'host', host.id)}
        >
          <NameField entity={{ kind: 'host', id: host.id }} />
          <ChoiceField path={`hosts.${i}.site`} label={text.fields.site} options={places} />
          <EditorNumberField
            path={`hosts.${i}.serviceMicros`}
            label={text.fields.serviceMicros}
            unit="ms"
            optional
          />
          <EditorNumberField
            path={`hosts.${i}.queue`}
            label={text.fields.queue}
            unit="none"
            optional
          />
          <EditorNumberField
            path={`hosts.${i}.clockOffset`}
            label={text.fields.clockOffset}
            unit="ms"
            optional
          />
          <p className="second">{text.clockMeans}</p>
          <OptionalLatencyField
            path={`hosts.${i}.disk`}
            checkboxLabel={text.disk}
            label={text.fields.disk}
            defaultLatency={{ kind: 'uniform', min: 1000, max: 5000 }}
          />
        </CollapsibleItem>
      ))}
      <AddButton label={text.add.host} lacks={at === undefined && 'place'} onAdd={add} />
    </CollapsibleSection>
  );
}
