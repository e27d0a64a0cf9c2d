/** The operator's monitoring view of the playing run: alerts, suspected faults and KPIs. */
import { ALERT_NAMES, KPI_UNITS, KPI_TARGET_PRESETS } from '../../model.ts';
import type { Alert, HostSuspicion, IncidentReport, TargetPreset } from '../../model.ts';
import { formatSimTime } from '../../../ui/text/format.ts';
import { KPI_NAMES, kpiCell } from '../../reports/operate/incident-report.ts';
import { suspicionText } from '../../reports/operate/wording.ts';
import type { OperateWording } from '../../reports/operate/wording.ts';
import { renderReportNode } from '../../reports/report-view.tsx';
import { LimitField } from './parts.tsx';
import type { OperateViewProps } from './parts.tsx';

const UNITS = {
  suspicion: 'count',
  lag: 'time',
  violation: 'count',
  refusedWrites: 'share',
  errors: 'share',
  outage: 'time',
  splitBrain: 'count',
} as const;

export function AlertMonitorView(props: OperateViewProps) {
  const { wording, operate, state } = props;
  const { monitor: text, alerts: names } = wording.messages;
  const { thresholds, liveIncident } = state;
  if (!liveIncident) return !state.failed && <p>{wording.messages.measuring}</p>;
  const { incident } = liveIncident;
  const threshold = (name: keyof typeof thresholds, label: string) => (
    <LimitField
      label={label}
      unit={name === 'window' ? 'time' : UNITS[name]}
      value={thresholds[name]}
      onChange={(value) => operate.store.setState({ thresholds: { ...thresholds, [name]: value } })}
    />
  );
  return (
    <>
      <p className="second">
        {text.lead} {incident.events.length === 0 && text.tryFault}{' '}
        {incident.requests === 0 && wording.messages.report.noRequests}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{text.alerts}</th>
            <th scope="col">{text.threshold}</th>
          </tr>
        </thead>
        <tbody>
          {ALERT_NAMES.map((name) => {
            const own = incident.alerts.filter((alert) => alert.name === name);
            const isRaised = own.at(-1)?.clearedAt === null;
            return (
              <tr key={name} className={isRaised ? 'bad' : undefined}>
                <th scope="row">
                  <span aria-hidden="true">{isRaised ? '▲ ' : '○ '}</span>
                  <b>{names[name]}</b> <small>{statusOf(wording, own)}</small>
                </th>
                <td>{threshold(name, `${text.threshold}: ${names[name]}`)}</td>
              </tr>
            );
          })}
          <tr>
            <th scope="row">
              <small>{text.window}</small>
            </th>
            <td>{threshold('window', text.window)}</td>
          </tr>
        </tbody>
      </table>
      <Suspicions {...props} incident={incident} />
      <Kpis {...props} incident={incident} />
    </>
  );
}

function statusOf(
  { messages: { monitor: text } }: OperateWording,
  alerts: readonly Alert[],
): string {
  const last = alerts.at(-1);
  if (!last) return text.quiet;
  const raisedAt = formatSimTime(last.raisedAt);
  const untrue = alerts.filter(({ isTruePositive }) => !isTruePositive).length;
  return [
    last.clearedAt === null
      ? text.raisedSince({ raisedAt })
      : text.cleared({ raisedAt, clearedAt: formatSimTime(last.clearedAt) }),
    ...(alerts.length > 1 ? [text.times({ alarmCount: alerts.length })] : []),
    ...(untrue > 0 ? [text.falseAlarms({ alarmCount: untrue })] : []),
  ].join('; ');
}

const LISTED = 12;

function Suspicions({
  wording,
  operate,
  state,
  incident,
}: OperateViewProps & { readonly incident: IncidentReport }) {
  const { monitor: text, report } = wording.messages;
  const listOf = (all: readonly HostSuspicion[]) => (
    <ul className="plain-list">
      {all.slice(-LISTED).map((suspicion, at) => {
        const { since, until, faultSince } = suspicion;
        const startTime = formatSimTime(since);
        return (
          <li key={at}>
            {suspicionText(wording, suspicion)}{' '}
            <small>
              {until === null
                ? text.since({ startTime })
                : report.span({ startTime, endTime: formatSimTime(until) })}
            </small>
            {state.showsInjectedFaults && (
              <small className="operate-truth">
                {faultSince === null
                  ? text.wrong
                  : text.right({ faultTime: formatSimTime(faultSince), detectedAt: startTime })}
              </small>
            )}
          </li>
        );
      })}
      {all.length > LISTED && (
        <li className="second">{wording.messages.more({ moreCount: all.length - LISTED })}</li>
      )}
    </ul>
  );
  const now = incident.suspicions.filter(({ until }) => until === null);
  const earlier = incident.suspicions.filter(({ until }) => until !== null);
  return (
    <section>
      <h3>{text.suspicions}</h3>
      {now.length > 0 ? listOf(now) : <p>{text.nobody}</p>}
      {earlier.length > 0 && (
        <details>
          <summary>{`${text.earlier} (${earlier.length})`}</summary>
          {listOf(earlier)}
        </details>
      )}
      <label className="choice">
        <input
          type="checkbox"
          checked={state.showsInjectedFaults}
          onChange={({ target }) => operate.store.setState({ showsInjectedFaults: target.checked })}
        />
        {text.truth}
      </label>
    </section>
  );
}

const PRESETS = Object.keys(KPI_TARGET_PRESETS) as TargetPreset[];

export function TargetPresetSelect({ wording, operate, state }: OperateViewProps) {
  const { kpis: text } = wording.messages;
  const preset = PRESETS.find((id) =>
    KPI_NAMES.every((name) => KPI_TARGET_PRESETS[id][name] === state.targets[name]),
  );
  return (
    <label className="field">
      {text.preset}
      <select
        value={preset ?? 'own'}
        onChange={({ target }) =>
          operate.store.setState({ targets: KPI_TARGET_PRESETS[target.value as TargetPreset] })
        }
      >
        {[...PRESETS, ...(preset ? [] : (['own'] as const))].map((id) => (
          <option key={id} value={id} disabled={id === 'own'}>
            {text.presets[id]}
          </option>
        ))}
      </select>
    </label>
  );
}

function Kpis(props: OperateViewProps & { readonly incident: IncidentReport }) {
  const { wording, operate, state, incident } = props;
  const { kpis: text } = wording.messages;
  const { targets } = state;
  return (
    <section>
      <h3>{text.title}</h3>
      <table>
        <thead>
          <tr>
            {text.headers.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {KPI_NAMES.map((name) => (
            <tr key={name}>
              <th scope="row">{text.names[name]}</th>
              {renderReportNode(kpiCell(wording, name, incident, targets))}
              <td>
                <LimitField
                  label={`${text.headers[2]}: ${text.names[name]}`}
                  unit={KPI_UNITS[name]}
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
      <TargetPresetSelect {...props} />
    </section>
  );
}
