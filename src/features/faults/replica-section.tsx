import { useState } from 'react';
import { SECOND } from '../../engine/internal.ts';
import { LIMITS, modePreset } from '../../engine/index.ts';
import { focusOf } from '../../app/run/focus.ts';
import { setIntervention } from '../../app/run/fault-settings.ts';
import { amount } from '../../i18n/faults/amounts.ts';
import { useActions, useApp, useScreen, useShell } from '../../kit/context.ts';
import { LinkButton, QuietButton } from '../../kit/buttons.tsx';
import { RadioTiles } from './radio-tiles.tsx';
import { Presets } from './presets.tsx';
import type { FaultPanelContext, HostNow } from '../../views/faults/use-fault-panel-context.ts';

const MILLI = 1000;
/** Preset clock offsets: none, typical drift without NTP, a bad NTP reply (ahead or behind), one minute. */
const OFFSETS = [0, 250 * MILLI, 2 * SECOND, -2 * SECOND, 60 * SECOND] as const;
/** Extra fsync latency presets: a healthy, a slow, a stalling and a failing disk. */
const SYNCS = [0, 20 * MILLI, 200 * MILLI, SECOND] as const;

export function ReplicaFaultsSection({ breaking }: { readonly breaking: FaultPanelContext }) {
  const { tongue: context, hosts, act: intervene } = breaking;
  const { says: text, nameOf } = context;
  const { screen } = useShell();
  const actions = useActions();
  const aim = useScreen((state) => state.aim);
  // Default to the leader at the time the panel opened, so that an election does not change the selection.
  const leader = useApp((state) => state.slice.leader);
  const [first] = useState(leader);
  const now = hosts.find(({ host }) => host === (aim.host ?? first)) ?? hosts[0];
  if (!now) return null;
  const { host } = now;
  const usual = context.scenario.hosts.find(({ id }) => id === host)?.clockOffset ?? 0;
  const { up, paused } = now;
  const idle = { crash: !up, restart: up, pause: !up || paused, resume: !paused };
  const clock = (offset: number): string =>
    offset === usual ? text.copy.clockRight : text.tag.clock({ by: offset - usual });
  return (
    <>
      <RadioTiles
        legend={text.copy.which}
        options={hosts.map((each) => [each.host, nameOf(each.host)])}
        chosen={host}
        onChoose={(chosen) => screen.setState({ aim: { ...aim, host: chosen } })}
      />
      <fieldset className="break-deeds">
        <legend>{text.copy.machine}</legend>
        <div className="break-row">
          {(['crash', 'restart', 'pause', 'resume'] as const).map((kind) => (
            <FaultButton
              key={kind}
              label={text.copy[kind]}
              idle={idle[kind]}
              onDo={() => intervene({ kind, host })}
            />
          ))}
          <LinkButton onClick={() => actions.inspect(host)}>{text.copy.look}</LinkButton>
        </div>
        <p className="second">
          {text.copy.crashMeans} {text.copy.pauseMeans}
        </p>
      </fieldset>
      <Leadership breaking={breaking} now={now} />
      <Presets
        key={`clock ${host}`}
        legend={text.copy.clock}
        means={text.copy.clockMeans}
        presets={OFFSETS.map((by) => [usual + by, clock(usual + by)])}
        now={now.clockOffset}
        by={text.copy.clockBy}
        set={text.set}
        scale={MILLI}
        min={-LIMITS.timer / MILLI}
        max={LIMITS.timer / MILLI}
        onSet={(offset) => intervene({ kind: 'skew', host, offset: Math.round(offset) })}
      />
      <Presets
        key={`disk ${host}`}
        legend={text.copy.disk}
        means={text.copy.diskMeans}
        presets={SYNCS.map((by) => [by, by === 0 ? text.copy.diskUsual : `+${amount(by)}`])}
        now={now.diskExtra}
        by={text.copy.diskBy}
        set={text.set}
        scale={MILLI}
        min={0}
        max={LIMITS.latency / MILLI}
        onSet={(by) => intervene(setIntervention('disk', host, by))}
      />
    </>
  );
}

/** Leadership controls for a service on this host. If several services have leaders, uses the displayed one. */
function Leadership({
  breaking,
  now,
}: {
  readonly breaking: FaultPanelContext;
  readonly now: HostNow;
}) {
  const { tongue: context, slice, act: intervene } = breaking;
  const { says: text, scenario } = context;
  const { host } = now;
  const shown = focusOf(scenario).service;
  const hasLeader = (id: string): boolean =>
    scenario.services[id]!.hosts.includes(host) &&
    modePreset((id === shown ? slice.switched : null) ?? scenario.services[id]!.mode).agreesBy ===
      'log';
  const service = [shown, ...Object.keys(scenario.services)].find(hasLeader);
  if (service === undefined) return null;
  const isRunning = now.up && !now.paused;
  return (
    <fieldset className="break-deeds">
      <legend>{text.copy.leadership}</legend>
      <div className="break-row">
        <FaultButton
          label={text.copy.transfer}
          idle={slice.leader === host}
          onDo={() => intervene({ kind: 'transfer', service, host })}
        />
        <FaultButton
          label={text.copy.takeover}
          idle={!isRunning}
          onDo={() => intervene({ kind: 'takeover', service, host })}
        />
      </div>
      <p className="second">{text.copy.leadershipMeans}</p>
    </fieldset>
  );
}

/** A fault button. If `idle` (it would have no effect), it looks muted and explains why when pressed. */
export function FaultButton(props: {
  readonly label: string;
  readonly idle: boolean;
  readonly onDo: () => void;
}) {
  return (
    <QuietButton
      className="break-deed"
      data-idle={props.idle ? '' : undefined}
      onClick={props.onDo}
    >
      {props.label}
    </QuietButton>
  );
}
