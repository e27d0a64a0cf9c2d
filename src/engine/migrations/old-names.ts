/** The names that files and links had before version 1.0.0. The changelog lists them for users. */
import { matcher } from '../validation/spelling.ts';
import { renamedPath } from './rename.ts';
import type { Renames } from './rename.ts';

type Fields = NonNullable<Renames['fields']>;

const each = (fields: Fields, to?: string): Renames => ({ each: { fields }, ...(to && { to }) });
const value = (old: string, to: string): Renames => ({
  text: (text) => (text === old ? to : text),
});

const path: Renames = { text: (text) => renamedPath(SCENARIO, text) };
const settings = each({ path });
const intervention = { act: 'request', deed: 'action', tells: 'replyValue' };
const timeline = each(intervention);

/** The texts of a demo moved from the keys `try.ID` to `demo.ID`. */
const demoKey = (key: string): string => key.replace(/^try\./, 'demo.');
/** A file that says `tries` was free to use `demo.` for keys of its own, which must make room. */
const demoKeyBesideOwn = (key: string): string => demoKey(key.replace(/^(own\.)*demo\./, 'own.$&'));

const system = (more: Fields): Renames => ({
  choose(data) {
    const field = matcher(Object.keys(data));
    const key = field('tries') ? demoKeyBesideOwn : field('demos') ? demoKey : String;
    const captioned = { say: { to: 'caption', text: key } };
    const options = each(captioned);
    const sliders = each({ steps: each({ settings }) });
    const steps = each({ ...captioned, action: { fields: { ...intervention, settings } } });
    return {
      fields: {
        tries: each({ steps, endings: options }, 'demos'),
        exercise: { fields: { options: each({ settings }), timeline } },
        teaches: 'topic',
        prediction: { fields: { options } },
        predictions: each({ options }),
        endings: options,
        sliders,
        views: each({ sliders }),
        variants: each({ settings, timeline }),
        text: { each: { key, each: {} } },
        ...more,
      },
    };
  },
});

const scenario = (inSystem: Fields): Renames => ({
  fields: {
    remoteExtra: 'crossRegionDelay',
    services: each({
      checks: { fields: { most: 'maxChecks' } },
      raft: { fields: { age: 'reportsStaleness', gather: 'leaderSearchTimeout' } },
      dynamo: {
        fields: {
          age: 'reportsStaleness',
          darkAfter: 'maxAge',
          bareClock: 'rawTimestamps',
          stamp: 'timestampSource',
        },
      },
    }),
    timeline,
    invariants: each({ promisedIn: 'guaranteedIn' }),
    strategies: { each: settings },
    system: system({ timeline, ...inSystem }),
  },
});

export const SCENARIO = scenario({ variantOf: scenario({}) });
export const RUN: Renames = { fields: { scenario: SCENARIO, settings, interventions: timeline } };
export const SYSTEM = system({ scenario: SCENARIO });

export const DECISION: Renames = {
  fields: {
    hours: { fields: { off: 'siteIsolated', apart: 'pairPartitioned', lost: 'siteLost' } },
  },
};

const READINGS = new Map([
  ['says', 'outcome'],
  ['sees', 'lastRead'],
  ['told', 'confirmed'],
  ['taken', 'debited'],
  ['shows', 'value'],
  ['deciding', 'readableReplicas'],
  ['contradictions', 'violations'],
  ['dearerMs', 'extraWriteMs'],
  ['faultless', 'correctPairs'],
]);

/** As in `before.asha.sees` or `contradictions`. A client's or a host's reading without its owner is just a word. */
const READING = /(?<=\.)\w+$|^(deciding|contradictions|dearerMs|faultless)$/;
export const renamedReading = (name: string): string =>
  name.replace(READING, (old) => READINGS.get(old) ?? old);
export const reading: Renames = { text: renamedReading };

/** A condition may compare one reading with another. */
const conditions = each({ 0: reading, 2: reading });
const captionedIf = each({ if: conditions, say: 'caption' });
const acts = { to: 'interventions', ...timeline };
const sentence: Renames = { text: (text) => text.replace(/(?<=\{)[\w.-]+(?=\})/g, renamedReading) };

export const LESSON: Renames = {
  fields: {
    run: RUN,
    starts: 'startsAt',
    words: { to: 'text', each: { each: sentence } },
    steps: each({
      say: 'caption',
      again: 'restart',
      run: RUN,
      starts: 'startsAt',
      gate: value('hand', 'press'),
      acts,
      plays: 'duration',
      holds: { to: 'assertions', ...conditions },
      figure: { fields: { say: 'title' } },
      bet: {
        fields: {
          ask: 'question',
          options: each({ if: conditions, say: 'label', reply: 'feedback', why: 'explanation' }),
        },
      },
      exercise: {
        fields: {
          goal: conditions,
          may: { to: 'allowed', each: value('rule', 'changeMode') },
          hands: 'maxInterventions',
          misses: captionedIf,
          pauses: captionedIf,
          notes: captionedIf,
          offers: { to: 'buttons', ...timeline },
          space: each({ say: 'label', path }, 'settings'),
          answers: 'capProof',
          solution: { fields: { settings, acts, plays: 'duration' } },
        },
      },
    }),
  },
};

/** A recorded demo, as _My work_ keeps it. */
export const DEMO: Renames = {
  fields: { run: RUN, steps: each({ run: RUN, interventions: timeline, goal: conditions }) },
};
