import type { ActivePolicyRule } from '../../engine/internal.ts';
import type { EventOfKind, SentenceParts, EventLogTextContext } from './parts.ts';

/** Formats the consistency levels that a policy rule sets, such as "ONE" or "R ONE, W QUORUM"; '' if it sets none. */
export function ruleLevelsText({ read, write }: Pick<ActivePolicyRule, 'read' | 'write'>): string {
  if (typeof read === 'string' && read === write) return read;
  return [read && `R ${read}`, write && `W ${write}`].filter(Boolean).join(', ');
}

/** Describes a policy change: the signals that a replica observed, and the action that its policy took. */
export function policySentence(
  { inspectorText }: EventLogTextContext,
  parts: SentenceParts,
  { rule, seen: { load, late, silent } }: EventOfKind<'policy-changed'>,
): string {
  const { policy: text } = inspectorText.feed.events;
  const listed = (all: readonly (string | false | undefined)[]): string =>
    parts.joinNames(all.filter((part) => typeof part === 'string'));
  const observedCondition = listed([
    load !== undefined && text.load({ requestsPerSecond: Math.floor(load) }),
    late !== undefined && text.late({ percent: Math.floor(late * 100) }),
    silent &&
      (silent.length > 0
        ? text.silent({ peerNames: parts.replicaNames(silent) })
        : text.noneSilent),
  ]);
  const level = ruleLevelsText(rule ?? {});
  const action = listed([
    level !== '' && text.level({ level }),
    rule?.refuse && text.refuses,
    rule?.takeover && text.takesOver,
    rule?.members && text.members({ peerNames: parts.replicaNames(rule.members) }),
  ]);
  return text.changed({
    place: parts.placeName,
    observedCondition,
    action: action || text.returns,
  });
}
