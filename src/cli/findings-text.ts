import type { CliWords } from './text/index.ts';
import { count, duration, exactSeconds, rupees } from '../ui/text/format.ts';
import type { Findings } from './findings.ts';
import type { RunReport } from './report.ts';
import { withPlainSpaces } from './usage.ts';

type Row = [name: string, text: string];

/** Maximum number of list items printed as text. `--json` prints all. */
const MAX_LISTED_ITEMS = 10;

/** Joins the first `most` items with semicolons, and adds how many more there are. */
export function truncatedList(
  items: readonly string[],
  { findings }: CliWords,
  most = MAX_LISTED_ITEMS,
): string {
  const more = items.length - most;
  const named = items.slice(0, most);
  return (more > 0 ? [...named, findings.more({ moreCount: count(more) })] : named).join('; ');
}

export function failureReasonRows({ reasons, abandoned }: Findings, { findings }: CliWords): Row[] {
  const early = abandoned ? ` (${findings.abandoned({ requestCount: count(abandoned) })})` : '';
  const all = Object.entries(reasons).map(
    ([why, times]) => `${why} ${count(times)}${why === 'timed-out' ? early : ''}`,
  );
  return all.length === 0 ? [] : [[findings.reasons, all.join(', ')]];
}

function moneyRows({ money }: Findings, words: CliWords): Row[] {
  if (!money) return [];
  const messages = words.findings;
  const { atFirst, onAccounts, onTheWay, paidOut, made, spentCredits } = money;
  const sums = [
    messages.onAccounts({ initialTotal: rupees(atFirst), currentTotal: rupees(onAccounts) }),
    ...(onTheWay > 0 ? [messages.onTheWay({ moneyAmount: rupees(onTheWay) })] : []),
    ...(paidOut > 0 ? [messages.paidOut({ moneyAmount: rupees(paidOut) })] : []),
  ];
  const verdict =
    made === 0
      ? messages.conserved
      : messages[made > 0 ? 'made' : 'gone']({ moneyAmount: rupees(Math.abs(made)) });
  const spent = spentCredits.map(({ account, rupees: sum, balance }) =>
    messages.spentCredit({ account, moneyAmount: rupees(sum), balance: rupees(balance) }),
  );
  const rows: Row[] = [[messages.money, `${verdict}; ${sums.join(', ')}`]];
  return spent.length === 0
    ? rows
    : [...rows, [messages.saga, `${messages.noIsolation}: ${truncatedList(spent, words)}`]];
}

function invariantRows({ invariants }: Findings, { findings: messages }: CliWords): Row[] {
  if (invariants.length === 0) return [];
  const breached = invariants
    .filter(({ breaches }) => breaches > 0)
    .map(({ name: invariantName, promised: isGuaranteed, breaches }) =>
      messages.breached({ invariantName, isGuaranteed, breachSize: count(breaches) }),
    );
  return [[messages.invariants, breached.length === 0 ? messages.noBreach : breached.join('; ')]];
}

function leaderRows({ metrics }: RunReport, { findings: messages }: CliWords): Row[] {
  const { 'raft.leaderChanges': changes, 'raft.leaderlessMs': without = 0 } = metrics;
  if (changes === undefined) return [];
  return [
    [
      messages.leader,
      messages.leaderIs({
        leaderChangeCount: count(changes),
        leaderlessMs: count(Math.round(without)),
      }),
    ],
  ];
}

const splitBrainRows = ({ splitBrainMs }: Findings, { findings: messages }: CliWords): Row[] =>
  splitBrainMs
    ? [
        [
          messages.splitBrain,
          messages.primaries({
            splitBrainDuration: withPlainSpaces(duration(splitBrainMs * 1000)),
          }),
        ],
      ]
    : [];

/** Returns the rows of the text report that show the run's `Findings`, such as the money audit. */
export const findingRows = (report: RunReport, words: CliWords): Row[] => [
  ...moneyRows(report, words),
  ...invariantRows(report, words),
  ...leaderRows(report, words),
  ...splitBrainRows(report, words),
];

/**
 * With `--as-shipped`, a run uses the real database's default settings. Returns a row for each
 * default that the simulator cannot reproduce.
 */
export function unsupportedDefaultRows(
  { notAsShipped = [] }: Findings,
  { findings }: CliWords,
): Row[] {
  const known: Readonly<Record<string, string>> = findings.differences;
  return notAsShipped.map((id) => [findings.differs, known[id] ?? id]);
}

/**
 * Returns warnings about requests that were never sent, and about keys that reached their size
 * limit.
 */
export function findingWarnings(
  { skipped = [], fullKeys = [] }: Pick<Findings, 'skipped' | 'fullKeys'>,
  words: CliWords,
): string[] {
  const messages = words.findings;
  const requests = skipped.map(({ atMs, client, ...request }) =>
    messages.request({
      ...request,
      client: withPlainSpaces(client),
      sentAtSeconds: exactSeconds(Math.round(atMs * 1000)),
    }),
  );
  const keys = fullKeys.map(({ key, limit, failed }) =>
    messages.fullKey({ key, maxEntries: count(limit), failedCount: count(failed) }),
  );
  return [
    ...(requests.length > 0
      ? [
          messages.skipped({
            requestCount: count(requests.length),
            requestList: truncatedList(requests, words),
          }),
        ]
      : []),
    ...(keys.length > 0 ? [messages.full({ keys: truncatedList(keys, words) })] : []),
  ];
}
