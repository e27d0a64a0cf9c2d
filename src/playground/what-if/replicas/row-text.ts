import { settingsChangedByLayout } from '../../../engine/internal.ts';
import type { Scenario } from '../../../engine/internal.ts';
import type { Messages } from '../../../ui/text/en.ts';
import { placeName } from '../../../ui/text/names.ts';
import { sideId, sideName } from '../../../ui/wording/sides.ts';
import type { LayoutRow } from '../../../worker/run/layout-rows.ts';
import type { ReplicasText } from './text/en.ts';
import type { LayoutOption } from './use-layouts.ts';
import { availabilityText } from '../../../ui/wording/figures.ts';

/**
 * Describes a replica layout's availability, measured as on the dashboard. If only one side of the
 * partition got answers, names that side. If there is no availability score for the layout, says
 * why.
 */
export function layoutOutcomeText(
  words: Messages,
  text: ReplicasText,
  scenario: Scenario,
  { escaped, isTooEarly, availability, down, sides }: LayoutRow,
): string {
  if (escaped) return text[escaped.why]({ host: placeName(words, escaped.host) });
  if (isTooEarly) return text.tooEarly;
  if (availability.closed + down === 0) return text.noRequests;
  if (availability.closed === 0) return text.nobody;
  const share = availabilityText(availability);
  if (availability.answered === 0) return `${share}, ${text.nobody}`;
  if (availability.answered === availability.closed) return share;
  const served = sides.filter((side) => side.answered > 0);
  const id = sides.length > 1 && served.length === 1 && sideId(scenario, served[0]!);
  return id && !id.includes('+')
    ? `${share}, ${sideName(words, scenario, [id], 'sentence')}`
    : share;
}

/**
 * Returns notes on side effects of this layout that may explain its outcome. The possible side
 * effects are an even split, lowered quorums, and a different leader.
 */
export function layoutNotes(
  words: Messages,
  text: ReplicasText,
  { run, scenario }: LayoutOption,
  row: LayoutRow | undefined,
  ownLeader: string | null,
): string[] {
  if (!scenario || row?.escaped) return [];
  const notes = settingsChangedByLayout(scenario, run).flatMap(({ path, applied }) =>
    applied === null
      ? []
      : text.lowered({ quorum: path.endsWith('read') ? 'R' : 'W', size: String(applied) }),
  );
  const sizes = row?.sides.map(({ hosts }) => hosts.length).filter(Boolean) ?? [];
  if (sizes.length === 2 && sizes[0] === sizes[1])
    notes.unshift(text.evenSplit({ size: sizes[0]! }));
  if (row?.leader && !row.miss && ownLeader && row.leader !== ownLeader)
    notes.push(text.led({ host: placeName(words, row.leader) }));
  return notes;
}
