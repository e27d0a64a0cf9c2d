/** The fields of a timeline event that changes a setting mid-run, such as a fibre's loss rate. */
import { formatSetInterventionPath, parseSetInterventionPath } from '../../engine/internal.ts';
import type { Intervention, SettableProperty } from '../../engine/internal.ts';
import { fibreName, placeName } from '../../ui/text/names.ts';
import { useMessages } from '../../ui/kit/context.ts';
import type { SelectOption } from '../../ui/kit/inputs.tsx';
import { useEditor } from './context.ts';
import { ChoiceField, EditorNumberField, useSetDraftValue } from './fields.tsx';

const DEFAULT_VALUES: Readonly<Record<SettableProperty, number>> = {
  loss: 0.05,
  extra: 20_000,
  disk: 20_000,
  rate: 25,
};

export function FibreSettingFields({
  path,
  intervention,
}: {
  readonly path: string;
  readonly intervention: Extract<Intervention, { kind: 'set' }>;
}) {
  const words = useMessages();
  const { draft, text } = useEditor();
  const set = useSetDraftValue();
  const of = (what: SettableProperty, ids: readonly { readonly id: string }[]): SelectOption[] =>
    ids.map(({ id }) => [
      formatSetInterventionPath({ what, id }),
      text.sets[what]({ targetName: (what === 'disk' ? placeName : fibreName)(words, id) }),
    ]);
  const target = parseSetInterventionPath(intervention.path);
  const choose = (chosen: string) => {
    const next = parseSetInterventionPath(chosen);
    // If the user picks another kind of setting, reset the value to that kind's default. For
    // example, a delay would make no sense as a loss rate.
    const value =
      next && next.what !== target?.what ? DEFAULT_VALUES[next.what] : intervention.value;
    set(path, { ...intervention, path: chosen, value });
  };
  return (
    <>
      <ChoiceField
        wide
        path={`${path}.path`}
        label={text.fields.path}
        options={[
          ...of('loss', draft.fibres),
          ...of('extra', draft.fibres),
          ...of('disk', draft.hosts),
          ...of('rate', [{ id: '' }]),
        ]}
        onChoose={choose}
      />
      <EditorNumberField
        path={`${path}.value`}
        label={text.fields.value}
        unit={target?.what === 'loss' ? 'percent' : target?.what === 'rate' ? 'none' : 'ms'}
      />
    </>
  );
}
