/** What happens by itself: each fault or act with its moment and what it is about. */
import type { Intervention } from '../../../engine/index.ts';
import { withValue } from '../../../store/draft/edits.ts';
import { parseSetPath, setPath } from '../../../store/draft/draft.ts';
import type { SetWhat } from '../../../store/draft/draft.ts';
import { MODES } from '../../../store/run/main-service.ts';
import type { Messages } from '../../../words/en.ts';
import { moment } from '../../../words/format.ts';
import type { EditorMessages } from '../../../words/load-editor.ts';
import { fibreName, personName, placeName } from '../../../words/names.ts';
import { useWords } from '../../base/context.ts';
import { wordsAt } from '../../told/words-at.ts';
import { useDesk } from './context.ts';
import { ChoiceField, NumberField, PicksField, useSet } from './fields.tsx';
import type { Option } from './fields.tsx';
import { AddButton, Item, Section } from './folds.tsx';
import { ACT_KINDS, newAct, nextAct } from './new-act.ts';
import type { ActKind } from './new-act.ts';
import { useAppend } from './stage-parts.tsx';
import { ClientAct, askOf } from './timeline-client.tsx';

type Of<K extends Intervention['kind']> = Extract<Intervention, { kind: K }>;

const SECOND = 1_000_000;

export function Timeline() {
  const words = useWords();
  const { draft, says } = useDesk();
  const append = useAppend();
  const last = Math.max(0, ...draft.timeline.map(({ at }) => (Number.isFinite(at) ? at : 0)));
  const next = nextAct(draft, last + 2 * SECOND);
  return (
    <Section name="timeline" count={draft.timeline.length}>
      {draft.timeline.length === 0 && <p>{says.empty}</p>}
      {draft.timeline.map((act, i) => (
        <Item
          key={i}
          path={`timeline.${i}`}
          title={says.moment({
            at: Number.isFinite(act.at) ? moment(act.at) : '?',
            act: says.acts[act.kind],
          })}
          detail={detailOf(words, wordsAt(says, draft, `timeline.${i}`), act)}
          without={(now) => withValue(now, ['timeline', i], undefined)}
        >
          <Act index={i} act={act} />
        </Item>
      ))}
      <AddButton
        label={says.add.act}
        disabled={next === null}
        onAdd={() => next && append('timeline', next)}
      />
    </Section>
  );
}

/** What it is about, in a few names. */
function detailOf(words: Messages, says: EditorMessages, act: Intervention): string {
  if ('fibres' in act) return act.fibres.map((id) => fibreName(words, id)).join(', ');
  if ('pairs' in act) {
    const between = ([a, b]: readonly [string, string]) =>
      `${placeName(words, a)} → ${placeName(words, b)}`;
    return act.pairs.map(between).join(', ');
  }
  if (act.kind === 'set') return act.path;
  if (act.kind === 'members') return act.hosts.map((id) => placeName(words, id)).join(', ');
  if (act.kind === 'switch') return words.rules[act.mode].choice;
  const who = 'client' in act ? [personName(words, act.client)] : [];
  const where = 'host' in act ? [placeName(words, act.host)] : [];
  const what = act.kind === 'invoke' ? [says.asks[askOf(act)]] : [];
  return [...who, ...where, ...what].join(', ');
}

function Act({ index, act }: { readonly index: number; readonly act: Intervention }) {
  const { editor, draft, says } = useDesk();
  const path = `timeline.${index}`;
  const kinds = ACT_KINDS.filter((kind) => kind === act.kind || newAct(draft, kind, act.at));
  const choose = (kind: string) => {
    const next = newAct(draft, kind as ActKind, act.at);
    if (next) editor.edit(null, (now) => withValue(now, ['timeline', index], next));
  };
  return (
    <>
      <NumberField path={`${path}.at`} label={says.fields.at} unit="s" />
      <ChoiceField
        path={`${path}.kind`}
        label={says.fields.act}
        options={kinds.map((value) => ({ value, label: says.acts[value] }))}
        onChoose={choose}
      />
      <About path={path} act={act} />
    </>
  );
}

/** The fields of its kind. */
function About({ path, act }: { readonly path: string; readonly act: Intervention }) {
  const { says } = useDesk();
  switch (act.kind) {
    case 'cut':
    case 'heal':
      return <Cables path={path} act={act} />;
    case 'storm':
      return (
        <>
          <Cables path={path} act={act} />
          <NumberField path={`${path}.duration`} label={says.fields.stormFor} unit="s" />
        </>
      );
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return <Machine path={path} />;
    case 'skew':
      return (
        <>
          <Machine path={path} />
          <NumberField path={`${path}.offset`} label={says.fields.offset} unit="ms" />
        </>
      );
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release':
      return <Pairs path={path} pairs={act.pairs} />;
    case 'set':
      return <Setting path={path} act={act} />;
    case 'members':
      return <Members path={path} act={act} />;
    case 'switch':
      return <Switch path={path} />;
    case 'move':
    case 'invoke':
    case 'answer':
      return <ClientAct path={path} act={act} />;
    case 'message':
      return (
        <ChoiceField
          path={`${path}.deed`}
          label={says.deeds.label}
          options={DEEDS.map((deed) => ({ value: deed, label: says.deeds[deed] }))}
        />
      );
  }
}

const DEEDS = ['drop', 'double', 'hold', 'release'] as const;

function Cables({
  path,
  act,
}: {
  readonly path: string;
  readonly act: Of<'cut' | 'heal' | 'storm'>;
}) {
  const words = useWords();
  const { draft, says } = useDesk();
  const set = useSet();
  const where = act.kind === 'cut' ? act.where : undefined;
  return (
    <PicksField
      path={`${path}.fibres`}
      label={says.fields.fibres}
      options={draft.fibres.map(({ id }) => ({ value: id, label: fibreName(words, id) }))}
      chosen={act.fibres}
      onChoose={(fibres) => {
        // Where each is cut stays beside it; a new one is cut in its middle.
        const marks = where && {
          where: fibres.map((id) => where[act.fibres.indexOf(id)] ?? 500),
        };
        set(path, { ...act, fibres, ...marks });
      }}
    />
  );
}

function useHostOptions(): Option[] {
  const words = useWords();
  const { draft } = useDesk();
  return draft.hosts.map(({ id }) => ({ value: id, label: placeName(words, id) }));
}

function Machine({ path }: { readonly path: string }) {
  const { says } = useDesk();
  return <ChoiceField path={`${path}.host`} label={says.fields.host} options={useHostOptions()} />;
}

function Pairs({
  path,
  pairs,
}: {
  readonly path: string;
  readonly pairs: readonly (readonly [string, string])[];
}) {
  const words = useWords();
  const { draft, says } = useDesk();
  const set = useSet();
  const hosts = useHostOptions();
  const free = freePair(
    draft.hosts.map(({ id }) => id),
    pairs,
  );
  return (
    <fieldset className="edit-pairs">
      <legend>{says.fields.pairs}</legend>
      {pairs.map(([from, to], i) => (
        <div key={i} className="edit-row">
          <ChoiceField path={`${path}.pairs.${i}.0`} label={says.fields.from} options={hosts} />
          <ChoiceField path={`${path}.pairs.${i}.1`} label={says.fields.to} options={hosts} />
          {pairs.length > 1 && (
            <button
              type="button"
              className="link"
              onClick={() => set(`${path}.pairs`, pairs.toSpliced(i, 1))}
            >
              {says.remove({
                what: says.things.way({
                  name: `${placeName(words, from)} → ${placeName(words, to)}`,
                }),
              })}
            </button>
          )}
        </div>
      ))}
      <AddButton
        label={says.add.pair}
        disabled={free === null}
        onAdd={() => set(`${path}.pairs`, [...pairs, free])}
      />
    </fieldset>
  );
}

/** The way back of the last one if it is free, else any that is. */
function freePair(
  hosts: readonly string[],
  pairs: readonly (readonly [string, string])[],
): [string, string] | null {
  const taken = new Set(pairs.map(([a, b]) => `${a} ${b}`));
  const [a, b] = pairs.at(-1) ?? [];
  if (a !== undefined && b !== undefined && !taken.has(`${b} ${a}`)) return [b, a];
  for (const from of hosts) {
    const to = hosts.find((each) => each !== from && !taken.has(`${from} ${each}`));
    if (to !== undefined) return [from, to];
  }
  return null;
}

const NEUTRAL: Readonly<Record<SetWhat, number>> = { loss: 0.05, extra: 20_000, disk: 20_000 };

function Setting({ path, act }: { readonly path: string; readonly act: Of<'set'> }) {
  const words = useWords();
  const { draft, says } = useDesk();
  const set = useSet();
  const of = (what: SetWhat, ids: readonly { readonly id: string }[]): Option[] =>
    ids.map(({ id }) => ({
      value: setPath({ what, id }),
      label: says.sets[what]({
        name: what === 'disk' ? placeName(words, id) : fibreName(words, id),
      }),
    }));
  const target = parseSetPath(act.path);
  const choose = (chosen: string) => {
    const next = parseSetPath(chosen);
    // A share is no delay: another kind of number begins anew.
    const value = next && next.what !== target?.what ? NEUTRAL[next.what] : act.value;
    set(path, { ...act, path: chosen, value });
  };
  return (
    <>
      <ChoiceField
        wide
        path={`${path}.path`}
        label={says.fields.path}
        options={[
          ...of('loss', draft.fibres),
          ...of('extra', draft.fibres),
          ...of('disk', draft.hosts),
        ]}
        onChoose={choose}
      />
      <NumberField
        path={`${path}.value`}
        label={says.fields.value}
        unit={target?.what === 'loss' ? 'percent' : 'ms'}
      />
    </>
  );
}

/** Which copies of a service decide from then on. */
function Members({ path, act }: { readonly path: string; readonly act: Of<'members'> }) {
  const words = useWords();
  const { draft, says } = useDesk();
  const set = useSet();
  const hosts = draft.services[act.service]?.hosts ?? [];
  const choose = (service: string) =>
    set(path, { ...act, service, hosts: [...(draft.services[service]?.hosts ?? [])] });
  return (
    <>
      <ChoiceField
        path={`${path}.service`}
        label={says.fields.service}
        options={Object.keys(draft.services).map((value) => ({ value, label: value }))}
        onChoose={choose}
      />
      <PicksField
        path={`${path}.hosts`}
        label={says.fields.deciders}
        options={hosts.map((value) => ({ value, label: placeName(words, value) }))}
        chosen={act.hosts}
        onChoose={(chosen) => set(`${path}.hosts`, [...chosen])}
      />
    </>
  );
}

/** Which rule a service has from then on. */
function Switch({ path }: { readonly path: string }) {
  const words = useWords();
  const { draft, says } = useDesk();
  return (
    <>
      <ChoiceField
        path={`${path}.service`}
        label={says.fields.service}
        options={Object.keys(draft.services).map((value) => ({ value, label: value }))}
      />
      <ChoiceField
        path={`${path}.mode`}
        label={says.fields.mode}
        options={MODES.map((value) => ({ value, label: words.rules[value].choice }))}
      />
    </>
  );
}
