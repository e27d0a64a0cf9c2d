import { useId } from 'react';
import type { ReactNode } from 'react';
import type { Micros } from '../../../engine/index.ts';
import { isSerial } from '../../../engine/internal.ts';
import type { ModeField } from '../../../store/run/tuning.ts';
import { Checkbox, Radio, Select } from '../../base/inputs.tsx';
import { OriginNote } from './origin-note.tsx';
import { Stepper } from './stepper.tsx';
import type { Tuner } from './use-tunable.ts';
import { useTunableWords } from './words.ts';

const EVERY: Micros = 2_000_000;
const DEADLINES: readonly Micros[] = [
  100_000, 250_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
];
const MOST_RETRIES = 10;

type Values = Tuner['tunable']['values'];

function Choice<Field extends ModeField>(props: {
  readonly tuner: Tuner;
  readonly field: Field;
  readonly label: string;
  readonly term: string;
  readonly options: readonly (readonly [value: Values[Field], says: string, gloss?: string])[];
  readonly children?: ReactNode;
}) {
  const { tuner, field } = props;
  const name = useId();
  return (
    <fieldset>
      <legend>
        {props.term} <small>({props.label})</small>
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

export function AdvancedQuorumSettings({ tuner }: { readonly tuner: Tuner }) {
  const text = useTunableWords();
  const { values, agreement } = tuner.tunable;
  const idle = values.quorum === 'sloppy' && !agreement.standIns;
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
          term={text.quorumTerm}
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
          term={text.repairTerm}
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
          term={text.stampTerm}
          options={(['coordinator', 'client'] as const).map((kind) => [kind, text.stamps[kind]])}
        >
          <p className="second">{text.stampMeans[values['dynamo.stamp']]}</p>
        </Choice>
      )}
      <ClientTimeoutControl tuner={tuner} />
    </>
  );
}

function AntiEntropyControl({ tuner }: { readonly tuner: Tuner }) {
  const text = useTunableWords();
  const now = tuner.tunable.values['dynamo.antiEntropyInterval'];
  const offered = [...new Set([0, EVERY, now])].sort((a, b) => a - b);
  return (
    <Choice
      tuner={tuner}
      field="dynamo.antiEntropyInterval"
      label={text.compare}
      term={text.compareTerm}
      options={offered.map((every) => [every, every === 0 ? text.never : text.every({ every })])}
    />
  );
}

function ClientTimeoutControl({ tuner }: { readonly tuner: Tuner }) {
  const text = useTunableWords();
  const { clients, deadline, retries } = tuner.tunable.patience;
  if (clients.length === 0) return null;
  const offered = [...new Set([...DEADLINES, ...(deadline === null ? [] : [deadline])])];
  const options = offered
    .sort((a, b) => a - b)
    .map((time) => [time, text.atMost({ time })] as const);
  return (
    <>
      <h3>{text.patience}</h3>
      <label className="field">
        {text.deadlineTerm} <small>({text.deadline})</small>
        <Select<number | ''>
          value={deadline ?? ''}
          options={deadline === null ? [['', text.differs], ...options] : options}
          onChange={(time) => tuner.wait('deadline', Number(time))}
        />
      </label>
      <div className="field retries">
        <span>
          {text.retriesTerm} <small>({text.retries})</small>
        </span>
        <Stepper
          label={text.retriesTerm}
          value={retries ?? 0}
          min={0}
          max={Math.max(MOST_RETRIES, retries ?? 0)}
          after={retries === null ? text.differs : text.times({ times: retries })}
          onChange={(count) => tuner.wait('retries', count)}
        />
      </div>
    </>
  );
}
