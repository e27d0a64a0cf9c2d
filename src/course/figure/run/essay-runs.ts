/**
 * Defines the essay's figures. Most are dials (figures with a slider), and one is a map. The map is
 * defined by an ordinary figure address, the same kind that users embed in their own pages.
 */
import { ENGINE_REVISION, mumbai } from '../../../engine/internal.ts';
import type { DialId } from '../../content/dials/dials.ts';
import type { Intervention, Micros, Mode, Run } from '../../../engine/internal.ts';
import { encodeLink } from '../../../formats/link/link.ts';
import {
  DEFAULT_PLAYBACK_START_TIME,
  OPENING_SEED,
  SCENARIO_START_TIME,
} from '../../../app/run/first-run.ts';
import { figureQuery } from '../../../app/routes/figure-address.ts';

const ms = (millis: number): Micros => millis * 1000;

const pays = (client: string) =>
  ({
    kind: 'invoke',
    client,
    request: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 100 } },
  }) as const;
const reads = (client: string) =>
  ({ kind: 'invoke', client, request: { kind: 'check', key: 'wallet' } }) as const;

const { fibres, where } = mumbai.cuts[0]!;
const CUT: Intervention = { kind: 'cut', at: DEFAULT_PLAYBACK_START_TIME, fibres, where: where! };

const runOf = (
  mode: Mode | null,
  interventions: Intervention[],
  scenario: Run['scenario'] = mumbai.name,
): Run => ({
  scenario,
  ...(mode && { mode }),
  settings: [],
  seed: OPENING_SEED,
  interventions,
  engineRevision: ENGINE_REVISION,
});

/** Encodes a run and a time in it as the URL fragment of a share link. Throws if that fails. */
export function encodeRunFragment(run: Run, playhead: Micros): string {
  const encoded = encodeLink({ run, playhead });
  if (!encoded.ok) throw new Error(`a figure's link is ${encoded.problem.kind}`);
  return encoded.value;
}

export type EssayFigure = { readonly address: string } | { readonly dial: DialId };

const IN_THE_CUT = runOf('cp', [
  CUT,
  { ...pays('ravi'), at: ms(2500) },
  { ...reads('asha'), at: ms(3000) },
]);

/** Returns the essay's figures, keyed by the id of their section. */
export const essayFigures = () =>
  ({
    'one-copy': { dial: 'one-copy' },
    copies: { dial: 'stale-read' },
    'the-cut': {
      address: `${figureQuery('map', 'pay:ravi:100,read:asha,repair')}#${encodeRunFragment(IN_THE_CUT, ms(3250))}`,
    },
    'refuse-or-answer': { dial: 'payments' },
    proof: { dial: 'proof' },
    'no-ca': { dial: 'single-leader' },
    overlap: { dial: 'overlap' },
    quorums: { dial: 'second-read' },
    latency: { dial: 'distance' },
  }) satisfies Record<string, EssayFigure>;

/** Returns the URL fragment that opens the built-in system with the given name. */
export const encodeSystemFragment = (name: string): string =>
  encodeRunFragment(runOf(null, [], name), SCENARIO_START_TIME);
