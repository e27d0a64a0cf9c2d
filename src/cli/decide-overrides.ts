/**
 * Applies the command-line options of `decide` to its input. If the input is a decision file, the
 * options override the file's values. If it is a plain table of round-trip times, they supply the
 * values that the table lacks.
 */
import { parseMicros } from '../engine/internal.ts';
import { DECISION_LIMITS, HOURS_A_YEAR } from '../tools/model.ts';
import type { DecisionFile } from '../tools/model.ts';
import type { CliWords } from './text/index.ts';
import type { DecideMessages } from '../tools/test-layout/text/decide/en.ts';
import type { DECIDE_DEFINITION } from './definitions/decide.ts';
import type { OptionValues } from './definitions/types.ts';
import { parseIntegerOption } from './options.ts';
import { UsageError, withPlainSpaces } from './usage.ts';

export function applyDecideOptions(
  file: DecisionFile,
  values: OptionValues<typeof DECIDE_DEFINITION.options>,
  words: CliWords,
  { cli }: DecideMessages,
): DecisionFile {
  const refuse = (message: string): never => {
    throw new UsageError(withPlainSpaces(message));
  };
  const perSite = (name: 'rate' | 'replicas', read: (given: string) => number): number[] => {
    const given = values[name];
    if (given === undefined) return file.sites.map((site) => site[name]);
    const items = given.split(',').map((item) => item.trim());
    // Accept either a single value or one value per site. Also reject text such as "1,000". A comma
    // followed by a zero and another digit is a thousands separator, so the user did not mean two
    // values.
    if ((items.length > 1 && items.length !== file.sites.length) || /,0\d/.test(given))
      refuse(
        cli.perSite({
          option: `--${name}`,
          given,
          names: file.sites.map(({ id }) => id).join(', '),
        }),
      );
    return file.sites.map((_, i) => read(items[i] ?? items[0]!));
  };
  const rates = perSite('rate', (given) =>
    /^\d*\.?\d+$/.test(given) && Number(given) <= DECISION_LIMITS.rate
      ? Number(given)
      : refuse(cli.badRate({ given, most: String(DECISION_LIMITS.rate) })),
  );
  const replicas = perSite('replicas', (given) =>
    parseIntegerOption(words, '--replicas', given, 0, DECISION_LIMITS.replicas),
  );
  const deadlineOf = (given: string): number => {
    const micros = Math.round(parseMicros(given) ?? parseMicros(`${given} ms`) ?? 0);
    return micros >= DECISION_LIMITS.deadlineMin && micros <= DECISION_LIMITS.deadline
      ? micros
      : refuse(cli.badDeadline({ given }));
  };
  const machineRate = values['machine-rate'];
  const lostHoursOf = (given: string): number =>
    /^\d*\.?\d+$/.test(given) && Number(given) <= HOURS_A_YEAR
      ? Number(given)
      : refuse(cli.badHours({ given }));
  const lostHours = values['lost-hours'];
  return {
    ...file,
    ...(lostHours !== undefined && { hours: { ...file.hours, siteLost: lostHoursOf(lostHours) } }),
    sites: file.sites.map((site, i) => ({ ...site, rate: rates[i]!, replicas: replicas[i]! })),
    ...(values.deadline !== undefined && { deadline: deadlineOf(values.deadline) }),
    ...(machineRate !== undefined && {
      ownMachine: true,
      machine: { ...file.machine, rate: machineRate },
    }),
    ...(values['keep-in-india'] && { keepInIndia: true }),
  };
}
