/** The operator's monitoring view of the playing run: alerts, suspected faults and KPIs. */
import { ALERTS, KPIS, TARGETS } from '../../engine/internal.ts';
import type { Alert, HostSuspicion, Incident, TargetPreset } from '../../engine/internal.ts';
import { moment } from '../../i18n/format.ts';
import { KPI_NAMES, kpiCell } from '../../formats/report/operate/incident-report.ts';
import { suspicionText } from '../../formats/report/operate/wording.ts';
import type { Wording } from '../../formats/report/operate/wording.ts';
import { rendered } from '../../kit/report.tsx';
import { LimitField } from './parts.tsx';
import type { ViewProps } from './parts.tsx';

const UNITS = {
  suspicion: 'count',
  lag: 'time',
  violation: 'count',
  refusedWrites: 'share',
  errors: 'share',
  outage: 'time',
  splitBrain: 'count',
} as const;

export function MonitorView(props: ViewProps) {
  const { w, operate, state } = props;
  const { monitor: says, alerts: names } = w.messages;
  const { thresholds, live } = state;
  if (!live) return !state.failed && <p>{w.messages.measuring}</p>;
  const { incident } = live;
  const threshold = (name: keyof typeof thresholds, label: string) => (
    <LimitField
      w={w}
      label={label}
      unit={name === 'window' ? 'time' : UNITS[name]}
      value={thresholds[name]}
      onChange={(value) => operate.store.setState({ thresholds: { ...thresholds, [name]: value } })}
    />
  );
  return (
    <>
      <p className="second">
        {says.lead} {incident.events.length === 0 && says.tryFault}{' '}
        {incident.requests === 0 && w.messages.report.noRequests}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{says.alerts}</th>
            <th scope="col">{says.threshold}</th>
          </tr>
        </thead>
        <tbody>
          {ALERTS.map((name) => {
            const own = incident.alerts.filter((alert) => alert.name === name);
            const isRaised = own.at(-1)?.clearedAt === null;
            return (
              <tr key={name} className={isRaised ? 'bad' : undefined}>
                <th scope="row">
                  <span aria-hidden="true">{isRaised ? '▲ ' : '○ '}</span>
                  <b>{names[name]}</b> <small>{statusOf(w, own)}</small>
                </th>
                <td>{threshold(name, `${says.threshold}: ${names[name]}`)}</td>
              </tr>
            );
          })}
          <tr>
            <th scope="row">
              <small>{says.window}</small>
            </th>
            <td>{threshold('window', says.window)}</td>
          </tr>
        </tbody>
      </table>
      <Suspicions {...props} incident={incident} />
      <Kpis {...props} incident={incident} />
    </>
  );
}

function statusOf({ messages: { monitor: says } }: Wording, alerts: readonly Alert[]): string {
  const last = alerts.at(-1);
  if (!last) return says.quiet;
  const [at, untrue] = [
    moment(last.raisedAt),
    alerts.filter(({ isTruePositive }) => !isTruePositive).length,
  ];
  return [
    last.clearedAt === null
      ? says.raisedSince({ at })
      : says.cleared({ from: at, to: moment(last.clearedAt) }),
    ...(alerts.length > 1 ? [says.times({ n: alerts.length })] : []),
    ...(untrue > 0 ? [says.falseAlarms({ n: untrue })] : []),
  ].join('; ');
}

const LISTED = 12;

function Suspicions({ w, operate, state, incident }: ViewProps & { readonly incident: Incident }) {
  const { monitor: says, report } = w.messages;
  const listOf = (all: readonly HostSuspicion[]) => (
    <ul className="plain-list">
      {all.slice(-LISTED).map((one, at) => {
        const { since, until, faultSince } = one;
        const from = moment(since);
        return (
          <li key={at}>
            {suspicionText(w, one)}{' '}
            <small>
              {until === null ? says.since({ at: from }) : report.span({ from, to: moment(until) })}
            </small>
            {state.showsTruth && (
              <small className="operate-truth">
                {faultSince === null
                  ? says.wrong
                  : says.right({ fault: moment(faultSince), noticed: from })}
              </small>
            )}
          </li>
        );
      })}
      {all.length > LISTED && (
        <li className="second">{w.messages.more({ n: all.length - LISTED })}</li>
      )}
    </ul>
  );
  const now = incident.suspicions.filter(({ until }) => until === null);
  const earlier = incident.suspicions.filter(({ until }) => until !== null);
  return (
    <section>
      <h3>{says.suspicions}</h3>
      {now.length > 0 ? listOf(now) : <p>{says.nobody}</p>}
      {earlier.length > 0 && (
        <details>
          <summary>{`${says.earlier} (${earlier.length})`}</summary>
          {listOf(earlier)}
        </details>
      )}
      <label className="choice">
        <input
          type="checkbox"
          checked={state.showsTruth}
          onChange={({ target }) => operate.store.setState({ showsTruth: target.checked })}
        />
        {says.truth}
      </label>
    </section>
  );
}

const PRESETS = Object.keys(TARGETS) as TargetPreset[];

export function TargetPresets({ w, operate, state }: ViewProps) {
  const { kpis: says } = w.messages;
  const preset = PRESETS.find((id) =>
    KPI_NAMES.every((name) => TARGETS[id][name] === state.targets[name]),
  );
  return (
    <label className="field">
      {says.preset}
      <select
        value={preset ?? 'own'}
        onChange={({ target }) =>
          operate.store.setState({ targets: TARGETS[target.value as TargetPreset] })
        }
      >
        {[...PRESETS, ...(preset ? [] : (['own'] as const))].map((id) => (
          <option key={id} value={id} disabled={id === 'own'}>
            {says.presets[id]}
          </option>
        ))}
      </select>
    </label>
  );
}

function Kpis(props: ViewProps & { readonly incident: Incident }) {
  const { w, operate, state, incident } = props;
  const { kpis: says } = w.messages;
  const { targets } = state;
  return (
    <section>
      <h3>{says.title}</h3>
      <table>
        <thead>
          <tr>
            {says.heads.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {KPI_NAMES.map((name) => (
            <tr key={name}>
              <th scope="row">{says.names[name]}</th>
              {rendered(kpiCell(w, name, incident, targets))}
              <td>
                <LimitField
                  w={w}
                  label={`${says.heads[2]}: ${says.names[name]}`}
                  unit={KPIS[name]}
                  value={targets[name]}
                  onChange={(value) =>
                    operate.store.setState({ targets: { ...targets, [name]: value } })
                  }
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <TargetPresets {...props} />
    </section>
  );
}
