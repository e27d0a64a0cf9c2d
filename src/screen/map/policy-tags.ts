/** Map badges for an adaptive policy: each replica's consistency level, and why it last changed. */
import type { PolicyChange, SystemText } from '../../engine/internal.ts';
import type { Messages } from '../../i18n/en.ts';
import type { SignModel } from '../../map/render/map-model.ts';
import type { State } from '../../app/state/state.ts';
import { policyReplicas, ruleNamer } from '../../views/policy/policy-view.ts';
import type { DataTag } from './data-tags.ts';

/**
 * Formats the measurements that made a policy change its rule. The words "load" and "late" are not translated, because
 * they are field names in the scenario file.
 */
const signalsText = (
  words: Messages,
  { load, late, silent }: NonNullable<PolicyChange['seen']>,
): string =>
  [
    load !== undefined && `load ${Math.floor(load)}/s`,
    late !== undefined && `late ${Math.floor(100 * late)}%`,
    silent && words.map.silent({ replicaCount: silent.length }),
  ]
    .filter(Boolean)
    .join(', ');

export function policyTags(
  words: Messages,
  state: Pick<State, 'scenario' | 'summary' | 'mode'>,
  text: SystemText | undefined,
  signs: readonly SignModel[],
  isSmall: boolean,
): DataTag[] {
  if (!state.summary.policyChanges) return [];
  const name = ruleNamer(state, text);
  const replicas = policyReplicas(state);
  return signs.flatMap(
    ({ host, statusLight, replicas: siteReplicas = [{ host, statusLight }] }) => {
      const latest = replicas
        .filter((one) =>
          siteReplicas.some((copy) => copy.host === one.host && copy.statusLight !== 'crashed'),
        )
        .map(({ changes }) => changes.at(-1));
      const names = latest.map((change) => name(change?.rule ?? null));
      return [...new Set(names)].filter(Boolean).map((level): DataTag => {
        const alike = latest.filter((_, index) => names[index] === level);
        const seen = alike[0]?.rule && alike[0].seen && signalsText(words, alike[0].seen);
        const short = alike.length < latest.length ? `${alike.length}× ${level}` : level;
        const fullText = seen ? `${seen}: ${short}` : short;
        const tone = alike[0]?.rule ? 'active' : 'plain';
        return {
          id: `policy ${host} ${level}`,
          host,
          tone,
          fullText,
          text: isSmall ? short : fullText,
        };
      });
    },
  );
}
