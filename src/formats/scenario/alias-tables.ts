/** The plain name of each obscurely named field of the file formats. docs/formats.md lists them for users. */
import { matcher, readingOf } from '../../engine/internal.ts';
import { resolvePath } from './aliases.ts';
import type { Aliases } from './aliases.ts';

/** Aliases by released name. A string is short for `{ alias }`. */
type Fields = Readonly<Record<string, string | Aliases>>;

const object = (fields: Fields): Aliases => ({
  fields: Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      typeof field === 'string' ? { alias: field } : field,
    ]),
  ),
});
const each = (fields: Fields): Aliases => ({ itemAliases: object(fields) });
const value = (alias: string, released: string): Aliases => ({
  resolveText: (text) => (text === alias ? released : text),
});

const path: Aliases = { resolveText: (text) => resolvePath(SCENARIO_ALIASES, text) };
const settings = each({ path });
const intervention = { act: 'request', deed: 'action', tells: 'replyValue' };
const interventions = each(intervention);

function systemFields(textKey: (key: string) => string): Fields {
  const say = { alias: 'caption', resolveText: textKey };
  const endings = each({ say });
  const sliders = each({ steps: each({ settings }) });
  const steps = each({ say, action: object({ ...intervention, settings }) });
  return {
    tries: { alias: 'demos', ...each({ steps, endings }) },
    exercise: object({ options: each({ settings }), timeline: interventions }),
    teaches: 'topic',
    prediction: object({ options: each({ say }) }),
    predictions: each({ options: each({ say }) }),
    endings,
    sliders,
    views: each({ sliders }),
    variants: each({ settings, timeline: interventions }),
    text: { itemAliases: { resolveKey: textKey, itemAliases: {} } },
  };
}

const unchanged = (key: string): string => key;

export const SCENARIO_ALIASES: Aliases = object({
  remoteExtra: 'crossRegionDelay',
  services: each({
    checks: object({ most: 'maxChecks' }),
    raft: object({ age: 'reportsStaleness', gather: 'leaderSearchTimeout' }),
    dynamo: object({
      age: 'reportsStaleness',
      darkAfter: 'maxAge',
      bareClock: 'rawTimestamps',
      stamp: 'timestampSource',
    }),
  }),
  timeline: interventions,
  invariants: each({ promisedIn: 'guaranteedIn' }),
  strategies: { itemAliases: settings },
  system: object(systemFields(unchanged)),
});

export const RUN_ALIASES = object({ scenario: SCENARIO_ALIASES, settings, interventions });

const systemWith = (textKey: (key: string) => string): Aliases =>
  object({ scenario: SCENARIO_ALIASES, ...systemFields(textKey) });

export const SYSTEM_ALIASES = systemWith((key) => key.replace(/^demo\./, 'try.'));

/** A file that says `tries` may have chosen `demo.` for text keys of its own, so there it is no alias. */
export const aliasesOfSystem = (file: object): Aliases =>
  matcher(Object.keys(file))('demos') === undefined ? systemWith(unchanged) : SYSTEM_ALIASES;

export const DECISION_ALIASES = object({
  hours: object({ off: 'siteIsolated', apart: 'pairPartitioned', lost: 'siteLost' }),
});

/** Released names of a lesson's readings, by alias. */
export const READING_ALIASES: ReadonlyMap<string, string> = new Map([
  ['outcome', 'says'],
  ['lastRead', 'sees'],
  ['confirmed', 'told'],
  ['debited', 'taken'],
  ['value', 'shows'],
  ['readableReplicas', 'deciding'],
  ['violations', 'contradictions'],
  ['extraWriteMs', 'dearerMs'],
  ['correctPairs', 'faultless'],
]);

function resolveReading(written: string): string {
  const name = written.slice(written.lastIndexOf('.') + 1);
  const released = READING_ALIASES.get(name);
  if (released === undefined) return written;
  const reading = written.slice(0, -name.length) + released;
  return readingOf(reading) ? reading : written;
}

const conditions = each({ 0: { resolveText: resolveReading } });
const sentence: Aliases = {
  resolveText: (text) => text.replace(/(?<=\{)[\w.-]+(?=\})/g, resolveReading),
};

export const LESSON_ALIASES = object({
  run: RUN_ALIASES,
  starts: 'startsAt',
  words: { alias: 'text', itemAliases: { itemAliases: sentence } },
  steps: each({
    say: 'caption',
    again: 'restart',
    run: RUN_ALIASES,
    starts: 'startsAt',
    gate: value('press', 'hand'),
    acts: { alias: 'interventions', ...interventions },
    plays: 'duration',
    holds: { alias: 'assertions', ...conditions },
    figure: object({ say: 'title' }),
    bet: object({
      ask: 'question',
      options: each({ if: conditions, say: 'label', reply: 'feedback', why: 'explanation' }),
    }),
    exercise: object({
      goal: conditions,
      may: { alias: 'allowed', itemAliases: value('changeMode', 'rule') },
      hands: 'maxInterventions',
      misses: each({ if: conditions, say: 'caption' }),
      pauses: each({ say: 'caption' }),
      notes: each({ if: conditions, say: 'caption' }),
      offers: { alias: 'buttons', ...interventions },
      space: { alias: 'settings', ...each({ say: 'label', path }) },
      answers: 'capProof',
      solution: object({
        settings,
        acts: { alias: 'interventions', ...interventions },
        plays: 'duration',
      }),
    }),
  }),
});
