/** The essay's figures: dials, and maps with the addresses that anybody's figure has. */
import { ENGINE_REVISION, mumbai } from '../../engine/index.ts';
import type { Intervention, Micros, Mode, Run, Scenario } from '../../engine/index.ts';
import type { DialId } from '../../engine/internal.ts';
import { encodeLink } from '../../formats/link/link.ts';
import { CURTAIN, OPENING_SEED, SCENARIO_OPENS_AT } from '../run/first-run.ts';
import { figureQuery } from './address.ts';

const ms = (millis: number): Micros => millis * 1000;

const pays = (client: string) =>
  ({
    kind: 'invoke',
    client,
    act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 100 } },
  }) as const;
const reads = (client: string) =>
  ({ kind: 'invoke', client, act: { kind: 'check', key: 'wallet' } }) as const;

const { fibres, where } = mumbai.cuts[0]!;
const CUT: Intervention = { kind: 'cut', at: CURTAIN, fibres, where: where! };

/** Both phones reach one machine. */
const ONE_COPY: Scenario = {
  ...mumbai,
  name: 'one-copy',
  sites: mumbai.sites.filter(({ id }) => ['nariman-point', 'bkc', 'andheri'].includes(id)),
  fibres: mumbai.fibres.filter(({ id }) => ['dadar-sion-rail', 'western-line'].includes(id)),
  hosts: [{ id: 'bkc', site: 'bkc' }],
  services: { main: { mode: 'cp', hosts: ['bkc'], initial: { wallet: 600 } } },
  clients: mumbai.clients.map((client) => ({ ...client, host: 'bkc' })),
  cuts: [],
};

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

export function runFragment(run: Run, playhead: Micros): string {
  const encoded = encodeLink({ run, playhead });
  if (!encoded.ok) throw new Error(`a figure's link is ${encoded.problem.kind}`);
  return encoded.value;
}

export type EssayFigure = { readonly address: string } | { readonly dial: DialId };

const mapOf = (control: string, run: Run, playhead: Micros) => ({
  address: `${figureQuery('map', `pay:ravi:100,read:asha,${control}`)}#${runFragment(run, playhead)}`,
});

const inTurn = (paidAt: number, readAt: number) => [
  { ...pays('ravi'), at: ms(paidAt) },
  { ...reads('asha'), at: ms(readAt) },
];

/** By section. */
export const essayFigures = () =>
  ({
    'one-copy': mapOf('reset', runOf(null, inTurn(1500, 1700), ONE_COPY), ms(2000)),
    copies: { dial: 'stale-read' },
    'the-cut': mapOf('repair', runOf('cp', [CUT, ...inTurn(2500, 3000)]), ms(3250)),
    'refuse-or-answer': { dial: 'payments' },
    proof: { dial: 'proof' },
    'no-ca': { dial: 'single-leader' },
    overlap: { dial: 'overlap' },
    quorums: { dial: 'second-read' },
    latency: { dial: 'distance' },
  }) satisfies Record<string, EssayFigure>;

/** The fragment that opens a built-in system. */
export const systemFragment = (name: string): string =>
  runFragment(runOf(null, [], name), SCENARIO_OPENS_AT);
