import type { NamedCut } from '../../engine/internal.ts';
import { sidesOfNamedCut, newCut, withSideName } from './draft/cuts.ts';
import type { CutSide } from './draft/cuts.ts';
import { withValue, removeEntity } from './draft/edits.ts';
import { list } from '../../ui/text/format.ts';
import { cutName, fibreName, placeName } from '../../ui/text/names.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { useEditor } from './context.ts';
import {
  InputField,
  NameField,
  MultiChoiceField,
  useEntityOptions,
  useSetDraftValue,
} from './fields.tsx';
import { AddButton, CollapsibleItem, CollapsibleSection } from './folds.tsx';
import { useAppendItem } from './topology-sections.tsx';

/** The scenario's first nine named partitions can be triggered with the keys 1 to 9. */
const SHORTCUT_COUNT = 9;

/** Shows the editor's section for the scenario's predefined network partitions. */
export function NamedCutsSection() {
  const words = useMessages();
  const { draft, text } = useEditor();
  const append = useAppendItem();
  const next = newCut(draft);
  return (
    <CollapsibleSection name="cuts" itemCount={draft.cuts.length}>
      {draft.cuts.length === 0 && <p>{text.empty}</p>}
      {draft.cuts.map((cut, i) => {
        const cables = cut.fibres.map((id) => fibreName(words, id)).join(', ');
        return (
          <CollapsibleItem
            key={i}
            path={`cuts.${i}`}
            title={cutName(words, cut.id)}
            detail={
              i < SHORTCUT_COUNT ? text.byKey({ shortcutKey: String(i + 1), cables }) : cables
            }
            removeFrom={(now) => removeEntity(now, 'cut', cut.id)}
          >
            <Cut index={i} cut={cut} />
          </CollapsibleItem>
        );
      })}
      <AddButton
        label={text.add.cut}
        lacks={next === null && 'cable'}
        onAdd={() => next && append('cuts', next)}
      />
    </CollapsibleSection>
  );
}

/**
 * Form field for choosing the cables (network connections, `fibres` in the draft) that a named
 * partition or an intervention affects.
 */
export function FibresField(props: {
  readonly path: string;
  readonly cut: Pick<NamedCut, 'fibres' | 'where'>;
}) {
  const { path, cut } = props;
  const { draft, text } = useEditor();
  const set = useSetDraftValue();
  const choose = (fibres: readonly string[]) => {
    // `where` holds the position at which each fibre is cut, in thousandths of its length. A newly
    // chosen fibre is cut in the middle.
    const where = cut.where && fibres.map((id) => cut.where?.[cut.fibres.indexOf(id)] ?? 500);
    set(path, { ...cut, fibres, ...(where && { where }) });
  };
  const options = useEntityOptions(fibreName)(draft.fibres);
  return (
    <MultiChoiceField
      path={`${path}.fibres`}
      label={text.fields.fibres}
      options={options}
      chosen={cut.fibres}
      onChoose={choose}
    />
  );
}

function Cut({ index, cut }: { readonly index: number; readonly cut: NamedCut }) {
  const { draft, text } = useEditor();
  const sides = sidesOfNamedCut(draft, cut);
  return (
    <>
      <NameField entity={{ kind: 'cut', id: cut.id }} />
      <FibresField path={`cuts.${index}`} cut={cut} />
      {sides.length < 2 ? (
        <p className="second">{text.partsNobody}</p>
      ) : (
        <fieldset className="edit-sides">
          <legend>{text.sides}</legend>
          {sides.map((side, i) => (
            <SideName key={i} index={index} cut={cut} side={side} />
          ))}
        </fieldset>
      )}
    </>
  );
}

/** Input for the name of one side of a partition. If left empty, the side is named after its sites. */
function SideName(props: {
  readonly index: number;
  readonly cut: NamedCut;
  readonly side: CutSide;
}) {
  const words = useMessages();
  const { editor } = useEditor();
  const { index, cut, side } = props;
  const path =
    side.groupIndex === null
      ? `cuts.${index}.sides.${side.hosts.join('+')}`
      : `cuts.${index}.groups.${side.groupIndex}.name`;
  const places = side.hosts.map((host) => placeName(words, host));
  return (
    <InputField
      path={path}
      label={list(places, words.and)}
      value={side.groupIndex === null ? '' : (cut.groups[side.groupIndex]?.name ?? '')}
      onChange={({ target }) =>
        editor.edit(`cuts.${index}.${side.hosts.join('+')}`, (now) =>
          withValue(now, ['cuts', index], withSideName(cut, side, target.value)),
        )
      }
    />
  );
}
