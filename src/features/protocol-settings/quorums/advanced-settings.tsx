import { useId } from 'react';
import type { ReactNode } from 'react';
import type { Micros } from '../../../engine/index.ts';
import { isSerial } from '../../../engine/internal.ts';
import type { ModeField } from '../../../app/run/tuning.ts';
import { Checkbox, Radio } from '../../../kit/inputs.tsx';
import { OriginNote } from './origin-note.tsx';
import type { ModeSettingsEditor } from '../../../screen/mode/use-tunable.ts';
import { useTunableWords } from '../words.ts';

const EVERY: Micros = 2_000_000;

type Values = ModeSettingsEditor['tunable']['values'];

function Choice<Field extends ModeField>(props: {
  readonly tuner: ModeSettingsEditor;
  readonly field: Field;
  readonly label: string;
  readonly glossaryTerm: string;
  readonly options: readonly (readonly [value: Values[Field], says: string, gloss?: string])[];
  readonly children?: ReactNode;
}) {
  const { tuner, field } = props;
  const name = useId();
  return (
    <fieldset>
      <legend>
        {props.glossaryTerm} <small>({props.label})</small>
      </legend>
      <div className="choices">
        {props.options.map(([value, text, gloss]) => (
          <Radio
            key={String(value)}
            name={name}
            checked={value === tuner.tunable.values[field]}
            onChange={() => tuner.set(field, value)}
          >
            {text} {gloss !== undefined && <small>({gloss})</small>}
          </Radio>
        ))}
      </div>
      {props.children}
      <OriginNote tunable={tuner.tunable} field={field} />
    </fieldset>
  );
}

export function AdvancedQuorumSettings({ tuner }: { readonly tuner: ModeSettingsEditor }) {
  const text = useTunableWords();
  const { values, quorumAnalysis } = tuner.tunable;
  const idle = values.quorum === 'sloppy' && !quorumAnalysis.standIns;
  const serial = isSerial(values.write);
  return (
    <>
      {serial ? (
        <p className="second">{text.serial.fixed}</p>
      ) : (
        <Choice
          tuner={tuner}
          field="quorum"
          label={text.stands}
          glossaryTerm={text.quorumTerm}
          options={[
            ['strict', text.strictTerm, text.strict],
            ['sloppy', text.sloppyTerm, text.sloppy],
          ]}
        >
          {idle && <p className="second">{text.sloppyIdle}</p>}
        </Choice>
      )}
      {!isSerial(values.read) && (
        <Choice
          tuner={tuner}
          field="readRepair"
          label={text.repair}
          glossaryTerm={text.repairTerm}
          options={(['off', 'async', 'blocking'] as const).map((kind) => [
            kind,
            text.repairs[kind],
          ])}
        />
      )}
      <AntiEntropyControl tuner={tuner} />
      <Checkbox
        className="hints"
        checked={values['dynamo.hintedHandoff']}
        onChange={(checked) => tuner.set('dynamo.hintedHandoff', checked)}
      >
        <b>{text.hintsTerm}</b> <small>({text.hints})</small>
      </Checkbox>
      <OriginNote tunable={tuner.tunable} field="dynamo.hintedHandoff" />
      {!serial && (
        <Choice
          tuner={tuner}
          field="dynamo.stamp"
          label={text.stamp}
          glossaryTerm={text.stampTerm}
          options={(['coordinator', 'client'] as const).map((kind) => [kind, text.stamps[kind]])}
        >
          <p className="second">{text.stampMeans[values['dynamo.stamp']]}</p>
        </Choice>
      )}
    </>
  );
}

function AntiEntropyControl({ tuner }: { readonly tuner: ModeSettingsEditor }) {
  const text = useTunableWords();
  const now = tuner.tunable.values['dynamo.antiEntropyInterval'];
  const offered = [...new Set([0, EVERY, now])].sort((a, b) => a - b);
  return (
    <Choice
      tuner={tuner}
      field="dynamo.antiEntropyInterval"
      label={text.compare}
      glossaryTerm={text.compareTerm}
      options={offered.map((interval) => [
        interval,
        interval === 0 ? text.never : text.every({ interval }),
      ])}
    />
  );
}
