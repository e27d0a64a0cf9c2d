import { playedInterventions } from '../../engine/internal.ts';
import type { Intervention, Micros, Run, Scenario } from '../../engine/internal.ts';

const BAND_KINDS = ['cut', 'down', 'paused', 'blocked', 'held', 'storm', 'slow', 'skew'] as const;
type BandKind = (typeof BAND_KINDS)[number];

export interface TimeBand {
  readonly kind: BandKind;
  readonly from: Micros;
  /** The end time, or the playhead if the fault is still active. */
  readonly to: Micros;
  readonly isActive: boolean;
}

interface FaultChange {
  readonly at: Micros;
  readonly kind: BandKind;
  readonly target: string;
  readonly isActive: boolean;
}

/** For each kind of fault, the intervals up to `now` in which at least one such fault was active. */
export function bandsOf(scenario: Scenario, run: Run, now: Micros): readonly TimeBand[] {
  const interventions = playedInterventions(scenario, run).toSorted((a, b) => a.at - b.at);
  const changes = withoutNoOpPauses(interventions)
    .flatMap((intervention) => faultChangesOf(scenario, intervention))
    .filter(({ at }) => at <= now)
    .toSorted((a, b) => a.at - b.at);
  return BAND_KINDS.flatMap((kind) =>
    spans(
      kind,
      changes.filter((change) => change.kind === kind),
      now,
    ),
  );
}

/** Removes `pause` interventions on hosts that are already down, since those have no effect. */
function withoutNoOpPauses(interventions: readonly Intervention[]): readonly Intervention[] {
  const down = new Set<string>();
  return interventions.filter((intervention) => {
    if (intervention.kind === 'crash') down.add(intervention.host);
    if (intervention.kind === 'restart') down.delete(intervention.host);
    return intervention.kind !== 'pause' || !down.has(intervention.host);
  });
}

function spans(kind: BandKind, changes: readonly FaultChange[], now: Micros): readonly TimeBand[] {
  const found: TimeBand[] = [];
  const broken = new Set<string>();
  let from = 0;
  for (const { at, target, isActive } of changes) {
    const before = broken.size;
    if (isActive) broken.add(target);
    else broken.delete(target);
    if (before === 0 && broken.size > 0) from = at;
    if (before > 0 && broken.size === 0) found.push({ kind, from, to: at, isActive: false });
  }
  if (broken.size > 0) found.push({ kind, from, to: now, isActive: true });
  return found;
}

function faultChangesOf(scenario: Scenario, intervention: Intervention): readonly FaultChange[] {
  const { at } = intervention;
  const change = (kind: BandKind, target: string, isActive: boolean): FaultChange => ({
    at,
    kind,
    target,
    isActive,
  });
  switch (intervention.kind) {
    case 'cut':
    case 'heal':
      return intervention.fibres.map((fibre) => change('cut', fibre, intervention.kind === 'cut'));
    case 'crash':
      // A crash clears a pause: after a restart the replica runs normally.
      return [change('down', intervention.host, true), change('paused', intervention.host, false)];
    case 'restart':
      return [change('down', intervention.host, false)];
    case 'pause':
    case 'resume':
      return [change('paused', intervention.host, intervention.kind === 'pause')];
    case 'block':
    case 'unblock':
      return intervention.pairs.map((pair) =>
        change('blocked', pair.join('/'), intervention.kind === 'block'),
      );
    case 'hold':
    case 'release':
      return intervention.pairs.map((pair) =>
        change('held', pair.join('/'), intervention.kind === 'hold'),
      );
    case 'storm':
      // Key each storm (a period of message loss) by its start time, so that overlapping ones end independently.
      return [
        change('storm', `${at}`, true),
        { ...change('storm', `${at}`, false), at: at + intervention.duration },
      ];
    case 'set':
      // A change to the waiting room is not a fault, so the chart shades no period for it.
      if (intervention.path.startsWith('waitingRoom.')) return [];
      return [
        change(
          'slow',
          intervention.path,
          intervention.value !== usual(scenario, intervention.path),
        ),
      ];
    case 'skew':
      return [
        change(
          'skew',
          intervention.host,
          intervention.offset !== usualClock(scenario, intervention.host),
        ),
      ];
    case 'invoke':
    case 'move':
    case 'members':
    case 'takeover':
    case 'transfer':
    case 'switch':
    case 'message':
    case 'answer':
    case 'timeout':
    case 'give-up':
    case 'resend':
      return [];
  }
}

/** The scenario's initial value of a field that `set` interventions can change. */
function usual(scenario: Scenario, path: string): number {
  const [, id, field] = path.split('.');
  return field === 'loss' ? (scenario.fibres.find((fibre) => fibre.id === id)?.loss ?? 0) : 0;
}

const usualClock = (scenario: Scenario, host: string): Micros =>
  scenario.hosts.find(({ id }) => id === host)?.clockOffset ?? 0;
