import { useId } from 'react';
import type { ReactNode } from 'react';
import type { Micros } from '../../../engine/index.ts';
import { isSerial } from '../../../engine/internal.ts';
import type { ModeField } from '../../../store/run/tuning.ts';
import { OriginNote } from './origin-note.tsx';
import { Stepper } from './stepper.tsx';
import type { Tuner } from './use-tunable.ts';
import { useTunableWords } from './words.ts';

const EVERY: Micros = 2_000_000;
const DEADLINES: readonly Micros[] = [
  100_000, 250_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000,
];
const MOST_RETRIES = 10;

function Choice<T extends string | number>(props: {
  readonly tuner: Tuner;
  readonly field: ModeField;
  readonly label: string;
  readonly term: string;
  readonly value: T;
  readonly options: readonly (readonly [value: T, says: string, gloss?: string])[];
  readonly choose: (value: T) => void;
  readonly children?: ReactNode;
}) {
  const name = useId();
  return (
    <fieldset>
      <legend>
        {props.term} <small>({props.label})</small>
      </legend>
      <div className="choices">
        {props.options.map(([value, text, gloss]) => (
          <label key={value} className="choice">
            <input
              type="radio"
              name={name}
              checked={value === props.value}
              onChange={() => props.choose(value)}
            />
            {text} {gloss !== undefined && <small>({gloss})</small>}
          </label>
        ))}
      </div>
      {props.children}
      <OriginNote tunable={props.tuner.tunable} field={props.field} />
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
        <>
          <Choice
            tuner={tuner}
            field="quorum"
            label={text.stands}
            term={text.quorumTerm}
            value={values.quorum}
            options={[
              ['strict', text.strictTerm, text.strict],
              ['sloppy', text.sloppyTerm, text.sloppy],
            ]}
            choose={(value) => tuner.set('quorum', value)}
          >
            {idle && <p className="second">{text.sloppyIdle}</p>}
          </Choice>
          <Choice
            tuner={tuner}
            field="readRepair"
            label={text.repair}
            term={text.repairTerm}
            value={values.readRepair}
            options={(['off', 'async', 'blocking'] as const).map((kind) => [
              kind,
              text.repairs[kind],
            ])}
            choose={(value) => tuner.set('readRepair', value)}
          />
        </>
      )}
      <AntiEntropyControl tuner={tuner} />
      <label className="choice hints">
        <input
          type="checkbox"
          checked={values['dynamo.hintedHandoff']}
          onChange={({ target }) => tuner.set('dynamo.hintedHandoff', target.checked)}
        />
        <b>{text.hintsTerm}</b> <small>({text.hints})</small>
      </label>
      <OriginNote tunable={tuner.tunable} field="dynamo.hintedHandoff" />
      {!serial && (
        <Choice
          tuner={tuner}
          field="dynamo.stamp"
          label={text.stamp}
          term={text.stampTerm}
          value={values['dynamo.stamp']}
          options={(['coordinator', 'client'] as const).map((kind) => [kind, text.stamps[kind]])}
          choose={(value) => tuner.set('dynamo.stamp', value)}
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
      value={now}
      options={offered.map((every) => [every, every === 0 ? text.never : text.every({ every })])}
      choose={(value) => tuner.set('dynamo.antiEntropyInterval', value)}
    />
  );
}

function ClientTimeoutControl({ tuner }: { readonly tuner: Tuner }) {
  const text = useTunableWords();
  const { clients, deadline, retries } = tuner.tunable.patience;
  if (clients.length === 0) return null;
  const offered = [...new Set([...DEADLINES, ...(deadline === null ? [] : [deadline])])];
  return (
    <>
      <h3>{text.patience}</h3>
      <label className="field">
        {text.deadlineTerm} <small>({text.deadline})</small>
        <select
          value={deadline ?? ''}
          onChange={({ target }) => tuner.wait('deadline', Number(target.value))}
        >
          {deadline === null && <option value="">{text.differs}</option>}
          {offered
            .sort((a, b) => a - b)
            .map((time) => (
              <option key={time} value={time}>
                {text.atMost({ time })}
              </option>
            ))}
        </select>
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
