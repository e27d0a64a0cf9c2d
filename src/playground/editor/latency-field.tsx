import { useMemo } from 'react';
import { typicalLatencyOf } from '../../engine/internal.ts';
import type { LatencySpec } from '../../engine/internal.ts';
import { LATENCY_KINDS, convertLatency } from './state/latency.ts';
import { count } from '../../ui/text/format.ts';
import { useEditor } from './context.ts';
import { ChoiceField, EditorNumberField, useSetDraftValue, useDraftValue } from './fields.tsx';
import { AddButton } from './folds.tsx';
import { distinctShortTimes } from '../../ui/wording/units.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import { Checkbox } from '../../ui/kit/inputs.tsx';

const PARAMETERS_BY_KIND = {
  constant: ['micros'],
  uniform: ['min', 'max'],
  exponential: ['min', 'mean'],
  pareto: ['scale', 'alpha'],
  mixture: [],
} as const;

const DEFAULT_LATENCY: LatencySpec = { kind: 'constant', micros: 16_000 };

export function LatencyField({ path, label }: { readonly path: string; readonly label: string }) {
  const { text } = useEditor();
  const set = useSetDraftValue();
  const latency = (useDraftValue(path) as LatencySpec | undefined) ?? DEFAULT_LATENCY;
  const isMixturePart = path.includes('.parts.');
  // Do not offer the `mixture` distribution inside another mixture. A nested mixture can always be
  // written as a flat one.
  const kinds = LATENCY_KINDS.filter(
    (kind) => !isMixturePart || kind !== 'mixture' || kind === latency.kind,
  );
  return (
    <fieldset className="edit-latency">
      <legend>{label}</legend>
      <ChoiceField
        wide
        path={`${path}.kind`}
        label={text.fields.kind}
        options={kinds.map((value) => [value, text.latencies[value]])}
        onChoose={(kind) => set(path, convertLatency(kind as LatencySpec['kind'], latency))}
      />
      {PARAMETERS_BY_KIND[latency.kind].map((name) => (
        <EditorNumberField
          key={name}
          path={`${path}.${name}`}
          label={latency.kind === 'exponential' && name === 'mean' ? text.onTop : text.fields[name]}
          unit={name === 'alpha' ? 'none' : 'ms'}
          optional={latency.kind === 'exponential' && name === 'min'}
        />
      ))}
      {latency.kind === 'mixture' && <MixtureFields path={path} parts={latency.parts} />}
      {!isMixturePart && <LatencySummary path={path} latency={latency} />}
    </fieldset>
  );
}

type Mixed = Extract<LatencySpec, { kind: 'mixture' }>['parts'];

function MixtureFields({ path, parts }: { readonly path: string; readonly parts: Mixed }) {
  const { text } = useEditor();
  const set = useSetDraftValue();
  const all = parts.reduce((sum, { weight }) => sum + weight, 0);
  return (
    <>
      {parts.map(({ weight }, i) => {
        const share = Math.round((weight / all) * 1000) / 10;
        const title = text.part({
          partNumber: i + 1,
          messagePercent: Number.isFinite(share) ? String(share) : '?',
        });
        return (
          <fieldset key={i} className="edit-part" aria-label={title}>
            <b>{title}</b>
            <EditorNumberField
              path={`${path}.parts.${i}.weight`}
              label={text.fields.weight}
              unit="none"
            />
            <LatencyField path={`${path}.parts.${i}.of`} label={text.partTakes} />
            {parts.length > 1 && (
              <LinkButton onClick={() => set(`${path}.parts`, parts.toSpliced(i, 1))}>
                {text.remove({ itemName: text.things.part({ name: count(i + 1) }) })}
              </LinkButton>
            )}
          </fieldset>
        );
      })}
      <AddButton
        label={text.add.part}
        onAdd={() =>
          set(`${path}.parts`, [...parts, { weight: 1, of: parts.at(-1)?.of ?? DEFAULT_LATENCY }])
        }
      />
    </>
  );
}

/** Shows the distribution's median and tail latency, which are hard to infer from its parameters. */
function LatencySummary({
  path,
  latency,
}: {
  readonly path: string;
  readonly latency: LatencySpec;
}) {
  const { text, problems } = useEditor();
  const sound = !problems.some((problem) => problem.path.startsWith(`${path}.`));
  const typical = useMemo(() => (sound ? typicalLatencyOf(latency) : null), [sound, latency]);
  if (!typical || latency.kind === 'constant') return null;
  const [p50, p99] = distinctShortTimes(typical.median, typical.rare);
  return <p className="second">{text.comesTo({ p50, p99 })}</p>;
}

export function OptionalLatencyField(props: {
  readonly path: string;
  readonly label: string;
  /** The label of the checkbox that turns this latency on. */
  readonly checkboxLabel: string;
  readonly defaultLatency: LatencySpec;
}) {
  const set = useSetDraftValue();
  const on = useDraftValue(props.path) !== undefined;
  return (
    <>
      <Checkbox
        className="edit-choice"
        checked={on}
        onChange={() => set(props.path, on ? undefined : props.defaultLatency)}
      >
        {props.checkboxLabel}
      </Checkbox>
      {on && <LatencyField path={props.path} label={props.label} />}
    </>
  );
}
