import type { State } from '../../app/state/state.ts';
import { shortTime } from '../../i18n/format.ts';
import type { CompareMessages } from '../../i18n/compare/en.ts';
import type { ShellContext } from '../../kit/context.ts';
import { comparedRunName } from '../../views/choices/controls.ts';
import { availabilityText } from '../../wording/figures.ts';
import { winnersOf } from './comparison.ts';
import type { ComparedSystem } from './comparison.ts';

type Named = ComparedSystem & Pick<State, 'run' | 'mode'>;

/** The display names of the compared runs. Runs that would share a name get their position appended. */
export function systemNames(
  shell: Pick<ShellContext, 'system' | 'words'>,
  systems: readonly Named[],
): string[] {
  const names = systems.map((system) => comparedRunName(shell, system, systems).name);
  return names.map((name, index) =>
    names.indexOf(name) === names.lastIndexOf(name) ? name : `${name}\u00a0#${index + 1}`,
  );
}

export function headlineOf(
  shell: Pick<ShellContext, 'system' | 'words'>,
  text: CompareMessages,
  systems: readonly Named[],
): string | null {
  const winners = winnersOf(shell.words, systems);
  if (!winners) return null;
  const { headline } = text;
  const names = systemNames(shell, systems);
  const part = (label: string, those: readonly number[], figure?: string | null): string => {
    const who = those.map((index) => names[index]).join(', ') || headline.none;
    return figure ? `${label}: ${who} (${figure})` : `${label}: ${who}`;
  };
  const { worstAvailable: worst, bestP50 } = winners;
  const each = winners.worstSideAvailability.map(
    (one, index) => `${names[index]} ${availabilityText(one)}`,
  );
  return [
    winners.availableRuns.length > 0
      ? part(headline.available(winners), winners.availableRuns, worst && availabilityText(worst))
      : `${headline.answered(winners)}: ${each.join(', ')}`,
    ...(['linearizable', 'converged'] as const).flatMap((kind) =>
      winners[kind] ? [part(shell.words.outcomes.verdict[kind], winners[kind])] : [],
    ),
    ...(bestP50 === null ? [] : [part(headline.fastest, winners.fastestRuns, shortTime(bestP50))]),
  ].join('\u00a0· ');
}
