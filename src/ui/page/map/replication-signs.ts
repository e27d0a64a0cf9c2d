/** Adds to a replica's value label whether it is primary or follower, and its replication lag. */
import type { Messages } from '../../../i18n/en.ts';
import type { SignModel } from '../../../render/map-model.ts';
import { textWidth } from '../../../render/text-width.ts';
import type { ReplicationRole } from '../../../worker/shared/slice-types.ts';

type Words = Messages['map']['replication'];

function linesOf(words: Words, now: ReplicationRole): readonly [string, string] {
  if (now.role === 'down') return [words.down, ''];
  if (now.role === 'primary')
    return now.primaries > 1
      ? [words.splitBrain, words.primaries({ n: now.primaries })]
      : [words.primary, words.takesWrites];
  if (!now.lag) return [words.follower, words.noPrimary];
  const { time, entries } = now.lag;
  return [
    words.lag({ seconds: (time / 1e6).toFixed(1) }),
    entries === 0 ? words.upToDate : words.behind({ n: entries }),
  ];
}

/** A small map has room for one short line. */
function briefLineOf(words: Words, now: ReplicationRole): string {
  if (now.role !== 'follower' || !now.lag) return linesOf(words, now)[0];
  return words.lagShort({ seconds: (now.lag.time / 1e6).toFixed(1) });
}

/** The roles with the longest lines, so that a label keeps its size while the lag changes. */
const LONGEST: readonly ReplicationRole[] = [
  { role: 'follower', lag: { time: 10_000_000, entries: 1000 } },
  { role: 'follower', lag: null },
  { role: 'primary', primaries: 1 },
  { role: 'primary', primaries: 2 },
];

export function withReplication(
  { map }: Messages,
  sign: SignModel,
  now: ReplicationRole | undefined,
  short: boolean,
): SignModel {
  if (!now) return sign;
  const words = map.replication;
  const drawn = (role: ReplicationRole) =>
    short ? [briefLineOf(words, role)] : linesOf(words, role);
  const room = LONGEST.flatMap(drawn).reduce((a, b) => (textWidth(b, 1) > textWidth(a, 1) ? b : a));
  const lines = drawn(now);
  // The accessible name begins with the visible text, in its order.
  const above = `: ${[sign.value, sign.age ?? sign.note].filter(Boolean).join(', ')}`;
  const added = lines.map((line) => line && `, ${line}`).join('');
  return {
    ...sign,
    status: { lines, room },
    tagRoom: words.primary,
    ...(sign.leader && { leads: words.primary }),
    ...(now.role === 'primary' && now.primaries > 1 && { isRival: true }),
    label: sign.label.includes(above)
      ? sign.label.replace(above, () => above + added)
      : sign.label + added,
  };
}
