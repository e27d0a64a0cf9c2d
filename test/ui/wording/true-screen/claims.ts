/** What each English sentence of a caption claims. A sentence that is not listed fails the test. */
import { en } from '../../../../src/ui/text/en.ts';
import { placeName } from '../../../../src/ui/text/names.ts';
import type { RunSummary } from '../../../../src/worker/shared/summary-types.ts';
import { sideClaims } from './side-claims.ts';
import { all, none } from './truth.ts';
import type { Truth } from './truth.ts';

/** A pattern for a whole sentence, its test, and the faults that it names. */
export type Claim = readonly [
  pattern: string,
  holds: (...parts: string[]) => boolean,
  names?: (...parts: string[]) => readonly string[],
];

type Counted = Pick<RunSummary, 'outcomes' | 'wholeFault'>;

const WORDS = ['no', 'one', 'two', 'three', 'four', 'five'];
const numberOf = (text: string): number =>
  text === 'A' ? 1 : /\d/.test(text) ? Number(text) : WORDS.indexOf(text.toLowerCase());

const listed = (text: string): string[] => text.split(/, | and /);

/** True if `text` lists exactly these places, or gives their number. */
export const are = (text: string, ids: readonly string[]): boolean =>
  text === `${ids.length} replicas` ||
  String(listed(text).sort()) === String(ids.map((id) => placeName(en, id)).sort());

function faultClaims(truth: Truth): Claim[] {
  const { hosts, up, sides, faults, ofKind, isBlocked, hostsFrom, simulation, settled } = truth;
  const having = (kind: string, among = hosts) => among.filter((id) => faults.has(`${kind} ${id}`));
  const ofHosts = (pattern: string, kind: string, among = hosts): Claim => [
    pattern,
    (who) => are(who, having(kind, among)),
    () => ofKind(kind),
  ];
  const ofCables = (pattern: string, kind: string): Claim => [
    `(\\w+) cables? ${pattern}`,
    (count) =>
      numberOf(count) ===
      ofKind(kind).filter((one) => kind === 'cut' || !faults.has(one.replace(kind, 'cut'))).length,
    () => ofKind(kind),
  ];
  const isIn = (text: string, id: string) =>
    text.endsWith('replicas') || listed(text).includes(placeName(en, id));
  const blocks = (matches: (from: string, to: string) => boolean) =>
    ofKind('block hold').filter((one) => matches(one.split(' ')[1]!, one.split(' ')[2]!));
  const sends = (a: string) => hosts.some((b) => a !== b && !isBlocked(a, b));
  const receives = (b: string) => hosts.some((a) => a !== b && !isBlocked(a, b));
  const ofDirection = (verb: string, canSend: boolean, canReceive: boolean): Claim => [
    `(.+) cannot ${verb}`,
    (who) =>
      are(
        who,
        hosts.filter((id) => sends(id) === canSend && receives(id) === canReceive),
      ),
    (who) => blocks((from, to) => (!canSend && isIn(who, from)) || (!canReceive && isIn(who, to))),
  ];
  const sizeOf = (text: string) => Number.parseInt(text) || listed(text).length;
  const fromTo = (from: string, to = from) => blocks((a, b) => isIn(from, a) && isIn(to, b));
  const cuts = () => ofKind('cut');
  const down = hosts.filter((host) => !up.includes(host));
  const homes = [...new Set(simulation.scenario.clients.map(({ site }) => site))];
  const stranded = homes.filter((site) => hostsFrom(site).length === 0);
  const askedInVain = settled.filter(({ site, host }) => !hostsFrom(site).includes(host));
  return [
    ['Network partition|The network is partitioned', () => sides.length > 1, cuts],
    [
      'The network is partitioned into (\\w+) sides',
      (count) => numberOf(count) === sides.length,
      cuts,
    ],
    ['Clients are cut off', () => stranded.length > 0, cuts],
    ['(.+) (?:is|are) cut off from every replica', (who) => are(who, stranded), cuts],
    [
      '(.+) (?:is|are) cut off from \\w+ clients',
      (who) => askedInVain.some(({ host }) => isIn(who, host)),
      cuts,
    ],
    ['(.+) (?:is|are) cut off', (who) => sides.length > 1 || are(who, stranded), cuts],
    [
      'They cannot reach the only replica|This is no CAP trade-off|no mode could answer them',
      () => hosts.length === 1,
    ],
    [
      'A detour, but no partition|messages go the long way round',
      () => sides.length + stranded.length === 1,
    ],
    ofCables('(?:is|are) cut', 'cut'),
    ofCables('(?:is|are) in a storm', 'storm'),
    ofCables('loses? messages', 'loss'),
    ofCables('(?:is|are) slow', 'extra'),
    ['The network is unreliable', () => ofKind('storm loss extra').length > 0],
    [
      'No cable is cut, but some are slow or lose messages',
      () => cuts().length === 0,
      () => ofKind('storm loss extra'),
    ],
    ofHosts('(.+) ha(?:s|ve) crashed', 'crash'),
    ofHosts('(.+) (?:is|are) paused', 'pause'),
    ofHosts('(.+) ha(?:s|ve) a slow disk', 'disk', up),
    ofHosts('(.+) ha(?:s|ve) a wrong clock', 'skew'),
    ['A replica’s disk is slow', () => having('disk').length > 0],
    ['A replica’s clock is wrong', () => having('skew').length > 0],
    ['(\\w+) replicas? (?:is|are) out of action', (count) => numberOf(count) === down.length],
    [
      '(\\w+) replicas? failed; the rest go on',
      (count) => numberOf(count) === down.length && all(truth.arrived),
    ],
    [
      '(?!The leader)(.+) (?:is|are) out of action',
      (who) => are(who, down),
      () => ofKind('crash pause'),
    ],
    ofDirection('send', false, true),
    ofDirection('receive', true, false),
    ofDirection('send or receive', false, false),
    [
      'Nothing from (.+) reaches (.+)',
      (from, to) => fromTo(from, to).length >= sizeOf(from) * sizeOf(to),
      fromTo,
    ],
    ['Some messages between (.+) are blocked', (who) => fromTo(who).length > 1, fromTo],
    ['Messages get through one way', () => blocks((from, to) => isBlocked(to, from)).length === 0],
    ['Some messages do not arrive', () => ofKind('block hold').length > 0],
    ['A replica sends no writes to one that it does not hear', () => simulation.run.mode !== 'cp'],
    ['Several faults at once', () => faults.size > 1],
    [
      'All is repaired|Repaired|Repaired, but replicas still differ|Every replica can reach every other|The replicas can talk again.*|Drag across.*|No partition, .*',
      () => faults.size === 0,
    ],
  ];
}

function quorumClaims(truth: Truth): Claim[] {
  const { hosts, up, sides, need, leaders, upAmong, peersOf, has, canServe, settled, arrived } =
    truth;
  const isSize = (kind: string, size: string, total: string) =>
    need[kind] === Number(size) && hosts.length === Number(total);
  const sidesWith = (kind: string) => sides.filter((side) => upAmong(side).length >= need[kind]!);
  const at = (some: readonly string[]) => arrived.filter(({ host }) => some.includes(host));
  const [reads, writes] = [true, false].map((kind) =>
    arrived.filter(({ isRead }) => isRead === kind),
  );
  const unable = (isRead: boolean) => up.filter((host) => !canServe(host, isRead));
  const onlyWith = (kind: string) => {
    const able = sidesWith(kind).flat();
    return (
      able.length > 0 && arrived.every(({ host, isAnswered }) => able.includes(host) || !isAnswered)
    );
  };
  const mostPeers = Math.max(...up.map((host) => peersOf(host).length));
  return [
    [
      'Nobody is answered|No side can answer|No request has been answered since',
      () => none(settled),
    ],
    ['Too few replicas to answer', () => none(settled) && up.length < need['read']!],
    [
      '(\\d) of (\\d) replicas? works?(, too few to decide)?',
      (have, total, isTooFew) =>
        `${have}/${total}` === `${up.length}/${hosts.length}` &&
        (!isTooFew || up.length < need['majority']!),
    ],
    [
      'A (\\w+) needs (\\d) of (\\d)',
      (kind, ...size) => isSize(kind, size[0]!, size[1]!) && !up.some((host) => has(host, kind)),
    ],
    [
      'No side has the (\\d) of (\\d) that a (\\w+) needs',
      (size, total, kind) => isSize(kind, size, total) && sidesWith(kind).length === 0,
    ],
    [
      'No side has a majority, (\\d) of (\\d), so every side must refuse',
      (size, total) => isSize('majority', size, total) && sidesWith('majority').length === 0,
    ],
    [
      'No side has a (read|write) quorum.*',
      (kind) => sidesWith(kind).length === 0,
      () => truth.ofKind('cut'),
    ],
    ['(?:Only|At most) (\\d) hear each other', (count) => mostPeers === Number(count)],
    [
      'The quorum is too slow for (.+)',
      (who) =>
        truth.ofKind('storm loss extra disk').length > 0 &&
        up.some(
          (host) =>
            (who.endsWith('replicas') || listed(who).includes(placeName(en, host))) &&
            none(at([host]).slice(-3)),
        ),
    ],
    [
      '(.+) missed heartbeats, and gave up on the leader',
      (who) =>
        who.endsWith('replicas') ||
        listed(who).every((name) =>
          truth.requests.some(({ host, isAnswered }) => !isAnswered && are(name, [host])),
        ),
    ],
    [
      'Routes avoid a cut cable, but not a bad one',
      () => truth.ofKind('storm loss extra').length > 0,
      () => truth.ofKind('storm loss extra'),
    ],
    [
      'For ([\\d.]+)\\s(m?s), no leader took requests',
      (time, unit) => {
        const { moments, run } = truth.simulation;
        const longest = moments.reelectedAt! - run.interventions[0]!.at;
        // The sentence rounds, and a leader's last heartbeat can precede the fault.
        return Number(time) * (unit === 's' ? 1e6 : 1e3) <= longest + 100_000;
      },
    ],
    [
      'Paused, (.+) thinks it still leads',
      (who) =>
        truth.simulation.replicas.some(
          ({ paused, state, protocol }, slot) =>
            paused && protocol.facts(state).role === 'leader' && are(who, [truth.hosts[slot]!]),
        ),
      () => truth.ofKind('pause'),
    ],
    ['No two hear each other', () => mostPeers === 1],
    ['Only the majority answers', () => onlyWith('majority') && unable(true).length < up.length],
    [
      '.+ ha(?:s|ve) no majority and must refuse',
      () => onlyWith('majority') && all(at(sidesWith('majority').flat())),
    ],
    [
      'Only a (?:side with a )?(?:read )?quorum answers.*',
      () => onlyWith('read'),
      () => truth.ofKind('cut'),
    ],
    [
      'No quorum, no answer|Not every replica can answer',
      () => unable(true).length > 0 && unable(true).length < up.length && none(at(unable(true))),
    ],
    [
      '(.+) (?:ha(?:s|ve) no quorum|(?:is|are) cut off from the leader)',
      (who) => are(who, unable(true)) && none(at(unable(true))),
    ],
    ['(.+) ha(?:s|ve) no quorum for writes', (who) => are(who, unable(false))],
    ['Reads go on; payments stop', () => none(writes!) && (reads!.length === 0 || !none(reads!))],
    ['Reads are still answered', () => all(reads!)],
    [
      'Some replicas can only read|A side with only a read quorum refuses writes.*',
      () => unable(false).length > unable(true).length,
    ],
    ['[Ee]very side answers alone|Each answers alone', () => all(settled)],
    [
      'There is no leader|The leader (?:is out of action|has lost its majority)|The election timeout has fired|.+ asks? for votes',
      () => leaders.length === 0,
    ],
    ['(.+) is the new leader', (who) => leaders.some((host) => are(who, [host]))],
  ];
}

/** `outcomes` has tests of its own against a recount, so anomalies are taken from it. */
function outcomeClaims(
  { hosts, requests, simulation }: Truth,
  { outcomes, wholeFault }: Counted,
): Claim[] {
  const { anomalies, lostWrite, staleRead, window } = outcomes;
  const { down, notSent, window: priced } = wholeFault ?? outcomes;
  const since = requests.filter(({ invokedAt }) => invokedAt >= window.since);
  const due = requests.filter(
    ({ invokedAt }) => invokedAt >= priced.since && invokedAt < (priced.until ?? Infinity),
  );
  const failed = due.filter(({ isAnswered }) => !isAnswered);
  const balances = new Set(hosts.map((_, slot) => simulation.held(slot, 'wallet')?.data));
  return [
    [
      `${simulation.scenario.clients.length} customers, one wallet, (\\d) replicas?`,
      (count) => Number(count) === hosts.length,
    ],
    ['One wallet, (\\w+) balances', (count) => numberOf(count) <= balances.size],
    ['Some requests were refused or timed out', () => !all(since) && !none(since)],
    ['Some were refused or timed out, some wrong', () => !all(since) && anomalies > 0],
    [
      'Some answers were wrong|Replication lag still causes anomalies|A quorum is not a lock',
      () => anomalies > 0,
    ],
    ['Replication lag causes stale reads', () => staleRead > 0],
    ['No answer was wrong', () => anomalies === 0],
    ['(\\d+) answers? (?:was|were) wrong', (count) => Number(count) === anomalies],
    [
      'Repaired, but (\\d+) payments? (?:is|are) lost',
      (count) => lostWrite > 0 && Number(count) === simulation.measures().lostWrites.length,
    ],
    ['Replication lag has lost payments', () => lostWrite > 0],
    ['Last write wins|the newest balance survived', () => lostWrite > 0],
    [
      'During the (partition|cut|crash|pause|storm|faults?)',
      (name) =>
        priced.until !== null &&
        (name.startsWith('fault') ||
          [...simulation.scenario.timeline, ...simulation.run.interventions].some(
            ({ kind, at }) => kind === name.replace('partition', 'cut') && at >= priced.since,
          )),
    ],
    [
      '([\\d.]+)\\s% answered(?:, (\\d+) \\D+(?:(\\d+) \\D+)?(?:(\\d+) \\D+)?)?',
      (percent, ...counts) => {
        const unanswered = failed.length + notSent - down;
        const answered = due.length - failed.length;
        const shareOf = (count: number) => (100 * count) / (answered + unanswered);
        // Which of these waited for the repair has a recount of its own.
        const late = due.filter((one) => one.isAnswered && one.finishedAt >= priced.until!).length;
        const given = counts.filter(Boolean).reduce((sum, count) => sum + Number(count), 0);
        return (
          (given === unanswered || (given === 0 && late > 0)) &&
          Number(percent) <= shareOf(answered) + 1 &&
          Number(percent) >= shareOf(answered - (given > 0 ? 0 : late)) - 1
        );
      },
    ],
    [
      '(\\d+) (?:more )?requests? went to a replica that was down',
      (count) => Number(count) === down,
    ],
    ['.*(?:Customer \\d|₹).*', () => anomalies > 0],
  ];
}

/** The caption's sentences that are false or unknown, and the faults that the others name. */
export function judgeCaption(
  caption: readonly string[],
  truth: Truth,
  counted: Counted,
  own: readonly Claim[] = [],
) {
  const claims = [
    ...own,
    ...sideClaims(truth),
    ...faultClaims(truth),
    ...quorumClaims(truth),
    ...outcomeClaims(truth, counted),
  ];
  const untrue = [] as string[];
  const named = new Set<string>();
  // The account of one anomaly is judged as a whole.
  const sentences = caption.flatMap((text) =>
    /Customer \d/.test(text) ? text : text.split(/[.:](?: |$)/),
  );
  for (const sentence of sentences.filter(Boolean)) {
    const matchOf = ([pattern]: Claim) => new RegExp(`^(?:${pattern})$`).exec(sentence);
    const claim = claims.find(matchOf);
    const parts = claim ? matchOf(claim)!.slice(1) : [];
    if (!claim?.[1](...parts)) untrue.push(claim ? `false: ${claim[0]}` : `unknown: ${sentence}`);
    for (const fault of claim?.[2]?.(...parts) ?? []) named.add(fault);
  }
  return { untrue, named };
}
