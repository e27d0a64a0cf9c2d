/** The consistency-level advisor's form: data centres, traffic, round-trip times, kind of data and deadline. */
import { useState } from 'react';
import { CITY_NAMES } from '../../../engine/internal.ts';
import {
  DECISION_DATA_KINDS,
  DECISION_LEVELS,
  DECISION_LIMITS,
  HOURS_A_YEAR,
  LOCAL_ROUND_TRIP_MS,
  ACTUAL_FAILURE_KINDS,
} from '../../model.ts';
import type { DecisionFile, DecisionSite } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import {
  decisionLevelName,
  hoursSourceLabel,
  siteName,
  inputSourceLabel,
} from '../../reports/decision/text.ts';
import { estimatedRoundTrip } from './state/decision-draft.ts';
import { shownRoundTrip } from './state/decision-draft.ts';
import type { DecisionDraft } from './state/decision-draft.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { Checkbox, Radio } from '../../../ui/kit/inputs.tsx';
import { decisionDraft } from './state/draft.ts';
import { ScaledFailureHours } from './derived-hours.tsx';
import { DecisionNumberField } from './number-field.tsx';
import { RemovedSites } from './removed-sites.tsx';
import { DataResidencyFields } from './residency.tsx';
import { TableImport } from './table-import.tsx';

interface Props {
  readonly text: DecideMessages;
  readonly file: DecisionFile;
}

const toggled = <T,>(all: readonly T[], chosen: readonly T[], toggledItem: T): T[] =>
  all.filter((item) => chosen.includes(item) !== (item === toggledItem));

export function DecisionForm(
  props: Props &
    Pick<DecisionDraft, 'table' | 'selectedSites'> & { readonly keyCount: number | undefined },
) {
  const { text, file } = props;
  const { answers: strings } = text;
  return (
    <>
      <TableImport {...props} />
      <Sites text={text} file={file} />
      <RoundTrips text={text} file={file} />
      <fieldset className="decide-kinds">
        <legend>{strings.data}</legend>
        {DECISION_DATA_KINDS.map((data) => (
          <Radio
            key={data}
            name="decide-data"
            checked={file.data === data}
            onChange={() => decisionDraft.edit({ data })}
          >
            {strings.kinds[data]}
          </Radio>
        ))}
      </fieldset>
      <DecisionNumberField
        label={strings.deadline}
        hint=""
        unit="ms"
        value={file.deadline / 1000}
        range={[DECISION_LIMITS.deadlineMin / 1000, DECISION_LIMITS.deadline / 1000]}
        onChange={(ms) => decisionDraft.edit({ deadline: Math.round(ms * 1000) })}
      />
      <DataResidencyFields text={text} file={file} />
      <More text={text} file={file} keyCount={props.keyCount} />
    </>
  );
}

function Sites({ text, file: { sites } }: Props) {
  const { answers: strings } = text;
  const [added, setAdded] = useState('');
  const change = (i: number, part: Partial<DecisionSite>): void =>
    decisionDraft.edit({ sites: sites.with(i, { ...sites[i]!, ...part }) });
  return (
    <>
      <table className="decide-form">
        <thead>
          <tr>
            <th scope="col">{strings.site}</th>
            <th scope="col">{strings.replicas}</th>
            <th scope="col" colSpan={2}>
              {strings.rate}
            </th>
          </tr>
        </thead>
        <tbody>
          {sites.map(({ id, replicas, rate }, i) => {
            const name = siteName(text, id);
            return (
              <tr key={`${i} ${id}`}>
                <th scope="row">{name}</th>
                <td>
                  <DecisionNumberField
                    label={`${name}: ${strings.replicas}`}
                    value={replicas}
                    range={[0, DECISION_LIMITS.replicas]}
                    isWhole
                    onChange={(value) => change(i, { replicas: value })}
                  />
                </td>
                <td>
                  <DecisionNumberField
                    label={`${name}: ${strings.rate}`}
                    unit="rate"
                    value={rate}
                    range={[0, DECISION_LIMITS.rate]}
                    onChange={(value) => change(i, { rate: value })}
                  />
                </td>
                <td>
                  <button
                    type="button"
                    className="decide-remove"
                    aria-label={strings.remove({ name })}
                    onClick={() => decisionDraft.removeSite(i)}
                  >
                    <ToolIcon kind="close" />
                  </button>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <RemovedSites text={text} />
      {sites.length < DECISION_LIMITS.sites && (
        <form
          className="decide-add"
          onSubmit={(event) => {
            event.preventDefault();
            if (added.trim() !== '') decisionDraft.addSite(added.trim());
            setAdded('');
          }}
        >
          <input
            aria-label={strings.addSite}
            placeholder={strings.addSite}
            list="decide-cities"
            maxLength={60}
            value={added}
            onChange={({ target }) => setAdded(target.value)}
          />
          <datalist id="decide-cities">
            {CITY_NAMES.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </datalist>
          <button type="submit" className="button quiet">
            {strings.add}
          </button>
        </form>
      )}
    </>
  );
}

function RoundTrips({ text, file }: Props) {
  const { answers: strings } = text;
  const { sites, roundTripsMs } = file;
  const names = sites.map(({ id }) => siteName(text, id));
  const field = (i: number, j: number) => {
    const isLeft = !roundTripsMs || roundTripsMs[i]?.[j] === 'estimate';
    const estimate = isLeft ? estimatedRoundTrip(sites[i]!.id, sites[j]!.id) : null;
    const assumed = i === j ? LOCAL_ROUND_TRIP_MS : estimate;
    return (
      <DecisionNumberField
        label={
          i === j
            ? strings.within({ name: names[i]! })
            : strings.between({ a: names[i]!, b: names[j]! })
        }
        value={shownRoundTrip(file, i, j)}
        range={[0, DECISION_LIMITS.roundTripMs]}
        placeholder={assumed === null ? '?' : `≈ ${assumed}`}
        unit="ms"
        onChange={(ms) => decisionDraft.setRoundTrip(i, j, ms)}
        onEmpty={() => decisionDraft.setRoundTrip(i, j, null)}
      />
    );
  };
  return (
    <div className="table-place">
      <table className="decide-form">
        <thead>
          <tr>
            <th scope="col">{strings.roundTrips}</th>
            {names.map((name, j) => (
              <th key={j} scope="col" className="decide-name">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name, i) => (
            <tr key={i}>
              <th scope="row">{name}</th>
              {names.map((_, j) => (
                <td key={j}>{j >= i && field(i, j)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function More({ text, file, keyCount }: Props & { readonly keyCount: number | undefined }) {
  const { answers: strings } = text;
  return (
    <details>
      <summary>{strings.more}</summary>
      <fieldset className="decide-kinds">
        <legend>{strings.levels}</legend>
        {DECISION_LEVELS.map((level) => (
          <Checkbox
            key={level}
            checked={file.levels.includes(level)}
            onChange={() =>
              decisionDraft.edit({ levels: toggled(DECISION_LEVELS, file.levels, level) })
            }
          >
            {decisionLevelName(text, level)}
          </Checkbox>
        ))}
      </fieldset>
      {file.sites.length > DECISION_LIMITS.sitesWithPairs && (
        <Checkbox
          checked={file.allPairs}
          onChange={() => decisionDraft.edit({ allPairs: !file.allPairs })}
        >
          {strings.allPairs}
        </Checkbox>
      )}
      <DecisionNumberField
        label={strings.keys}
        hint={inputSourceLabel(text, file.keys !== undefined)}
        value={file.keys ?? keyCount ?? null}
        range={[1, DECISION_LIMITS.keys]}
        isWhole
        onChange={(value) => decisionDraft.edit({ keys: value })}
      />
      <fieldset>
        <legend>{strings.hours}</legend>
        {ACTUAL_FAILURE_KINDS.map((kind) => (
          <DecisionNumberField
            key={kind}
            label={text.troubles[kind]}
            hint={hoursSourceLabel(text, file.hours, kind)}
            unit="h"
            value={file.hours[kind]}
            range={[0, HOURS_A_YEAR]}
            onChange={(value) => decisionDraft.edit({ hours: { ...file.hours, [kind]: value } })}
          />
        ))}
        <ScaledFailureHours text={text} />
      </fieldset>
    </details>
  );
}
