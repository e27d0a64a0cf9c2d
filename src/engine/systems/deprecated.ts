/** The deprecated export format for systems, as used by an earlier release. */
import type { Micros } from '../model.ts';
import { isObserved } from '../reading/evaluate.ts';
import type { NamedReading } from '../reading/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Run, Scenario } from '../scenario/types.ts';
import { RELEASED_DEMOS } from './deprecated-demos.ts';
import { SUMMARIZERS } from './deprecated-story.ts';
import type { Summarizer, Try } from './deprecated-story.ts';
import { BUILT_IN_SYSTEMS } from './index.ts';
import { distinct, runOf, startOf, valueOf } from './runs.ts';
import type * as record from './system.ts';

export interface Claim extends Pick<record.Claim, 'id' | 'range' | 'mean'> {
  readonly run: string;
  readonly unit: 'count' | 'share' | 'ms';
  readonly at?: Micros;
  readonly measure: (simulation: Simulation) => number;
}

export interface Claimed {
  readonly scenario: Scenario;
  readonly runs: Readonly<Record<string, Omit<Run, 'seed' | 'engineRevision'>>>;
  readonly claims: readonly Claim[];
  /** Set if no claim needs `measures()`, so the run can skip collecting metrics. */
  readonly unmeasured?: true;
}

export interface System extends Claimed {
  readonly tries: readonly Try[];
  readonly told: Summarizer;
  readonly picture: string;
}

/** Irregular names that runs had in earlier releases, keyed by "<system> <current run name>". */
const RELEASED_NAMES: Readonly<Record<string, string>> = {
  'trains whole-wait': 'whole-cp',
  'trains whole-guess': 'whole-ap',
  'trains cut-wait': 'cut-cp',
  'trains cut-guess': 'cut-ap',
  'trains cut-say-how-old': 'cut-dark',
  'trains control-wait': 'control-cp',
  'merging default': 'merge',
  'merging likes-later-wins': 'later-wins',
  'merging list-decided-by-hand': 'decided-by-hand',
  'merging seats-shared-out': 'shared-out',
  'merging one-city-shared-out': 'one-city-buys',
  'upi failover-two-phase': 'two-phase',
  'upi alone-two-phase': 'two-phase-alone',
  'upi-evening default': 'cut',
  'upi-evening answers-lost-hasty': 'hasty',
  'upi-evening whole-slow-bank': 'slow-bank',
  'upi-evening whole-slow-bank-limit': 'slow-bank-limit',
  'paytm default': 'merge',
  'paytm wallet-later-wins': 'later-wins',
  'paytm wallet-shared-out': 'shared-out',
  'paytm wallet-majority': 'majority',
};

/** The run's name in the output of `systems --json`. A run named in an earlier release keeps that name. */
export function runName({ scenario }: record.SystemRecord, setup: record.Setup): string {
  const name = [setup.variant, setup.strategy].filter(Boolean).join('-') || 'default';
  return RELEASED_NAMES[`${scenario.name} ${name}`] ?? name;
}

/** The deprecated format has no `rupees` or `metres` units, so report those as `count`. */
export const releasedUnit = ({ unit }: NamedReading): Claim['unit'] =>
  unit === 'rupees' || unit === 'metres' ? 'count' : unit;

function released(system: record.SystemRecord): System {
  const { scenario, readings } = system;
  const { picture, tries } = RELEASED_DEMOS[scenario.name]!;
  const runs = distinct([...system.claims, picture]).map((setup) => {
    const { seed: _, engineRevision: __, ...run } = runOf(system, setup, 0);
    return [runName(system, setup), run] as const;
  });
  const claims = system.claims.map((claim): Claim => {
    const { id, range, mean } = claim;
    const at = startOf(system, claim);
    return {
      id,
      run: runName(system, claim),
      unit: releasedUnit(readings[claim.reading]!),
      ...(at < Infinity && { at }),
      measure: (simulation) => valueOf(system, claim, simulation),
      range,
      ...(mean && { mean }),
    };
  });
  return {
    scenario,
    runs: Object.fromEntries(runs),
    claims,
    ...(!isObserved(system.claims.map(({ reading }) => readings[reading]!)) && {
      unmeasured: true,
    }),
    picture: runName(system, picture),
    tries,
    told: SUMMARIZERS[scenario.name]!,
  };
}

/** Returns the systems that were released in the deprecated `System` format, converted back to it. */
const releasedSystems = (): System[] =>
  BUILT_IN_SYSTEMS.filter(({ scenario }) => scenario.name in SUMMARIZERS).map(released);

/** @deprecated A system is now a `SystemRecord` of metrics, variants and claims: see docs/system-fields.md. */
export const SYSTEMS: readonly System[] = /* @__PURE__ */ releasedSystems();
