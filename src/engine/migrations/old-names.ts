/**
 * Tables that map the field names of files and links from before version 1.0.0 to the current
 * names. The changelog lists them for users.
 */
import { createLenientMatcher } from '../validation/spelling.ts';
import { applyRenamesToPath } from './rename.ts';
import type { RenameTable } from './rename.ts';

type Fields = NonNullable<RenameTable['fields']>;

const eachItem = (fields: Fields, to?: string): RenameTable => ({
  each: { fields },
  ...(to && { to }),
});
const value = (old: string, to: string): RenameTable => ({
  text: (text) => (text === old ? to : text),
});

const path: RenameTable = { text: (text) => applyRenamesToPath(SCENARIO_RENAMES, text) };
const settings = eachItem({ path });
const intervention = { act: 'request', deed: 'action', tells: 'replyValue' };
const timeline = eachItem(intervention);

/** Renames the text keys of a demo from `try.ID` to `demo.ID`. */
const demoKey = (key: string): string => key.replace(/^try\./, 'demo.');
/**
 * Renames a demo's text key from `try.ID` to `demo.ID`, in a file that still has the old field
 * `tries`. The file's author may already have used keys that start with `demo.`. Those keys get the
 * prefix `own.` to avoid a collision.
 */
const demoKeyBesideOwn = (key: string): string => demoKey(key.replace(/^(own\.)*demo\./, 'own.$&'));

const system = (more: Fields): RenameTable => ({
  choose(data) {
    const field = createLenientMatcher(Object.keys(data));
    const key = field('tries') ? demoKeyBesideOwn : field('demos') ? demoKey : String;
    const captioned = { say: { to: 'caption', text: key } };
    const options = eachItem(captioned);
    const sliders = eachItem({ steps: eachItem({ settings }) });
    const steps = eachItem({ ...captioned, action: { fields: { ...intervention, settings } } });
    return {
      fields: {
        tries: eachItem({ steps, endings: options }, 'demos'),
        exercise: { fields: { options: eachItem({ settings }), timeline } },
        teaches: 'topic',
        prediction: { fields: { options } },
        predictions: eachItem({ options }),
        endings: options,
        sliders,
        views: eachItem({ sliders }),
        variants: eachItem({ settings, timeline }),
        text: { each: { key, each: {} } },
        ...more,
      },
    };
  },
});

const scenario = (inSystem: Fields): RenameTable => ({
  fields: {
    remoteExtra: 'crossRegionDelay',
    services: eachItem({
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
    invariants: eachItem({ promisedIn: 'guaranteedIn' }),
    strategies: { each: settings },
    system: system({ timeline, ...inSystem }),
  },
});

export const SCENARIO_RENAMES = scenario({ variantOf: scenario({}) });
export const RUN_RENAMES: RenameTable = {
  fields: { scenario: SCENARIO_RENAMES, settings, interventions: timeline },
};
export const SYSTEM_RENAMES = system({ scenario: SCENARIO_RENAMES });

export const DECISION_RENAMES: RenameTable = {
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

/**
 * Matches the part of a reading's name that may need renaming. A reading is a named number measured
 * from a run. For a reading of a client or host, the pattern matches the last part, such as `sees`
 * in `before.asha.sees`. It requires the dot, because the word alone could be ordinary text. Four
 * readings of the whole run, such as `contradictions`, match as whole names.
 */
const READING = /(?<=\.)\w+$|^(deciding|contradictions|dearerMs|faultless)$/;
/** Returns the current name of a reading, given a name that may be from before version 1.0.0. */
export const migrateReadingName = (name: string): string =>
  name.replace(READING, (old) => READINGS.get(old) ?? old);
export const READING_NAME_RENAMES: RenameTable = { text: migrateReadingName };

/**
 * The renames for a list of conditions. A condition is `[left, operator, right]`, and both operands
 * (indices 0 and 2) may name a reading.
 */
const conditions = eachItem({ 0: READING_NAME_RENAMES, 2: READING_NAME_RENAMES });
const captionedIf = eachItem({ if: conditions, say: 'caption' });
const acts = { to: 'interventions', ...timeline };
const sentence: RenameTable = {
  text: (text) => text.replace(/(?<=\{)[\w.-]+(?=\})/g, migrateReadingName),
};

export const LESSON_RENAMES: RenameTable = {
  fields: {
    run: RUN_RENAMES,
    starts: 'startsAt',
    words: { to: 'text', each: { each: sentence } },
    steps: eachItem({
      say: 'caption',
      again: 'restart',
      run: RUN_RENAMES,
      starts: 'startsAt',
      gate: value('hand', 'press'),
      acts,
      plays: 'duration',
      holds: { to: 'assertions', ...conditions },
      figure: { fields: { say: 'title' } },
      bet: {
        fields: {
          ask: 'question',
          options: eachItem({
            if: conditions,
            say: 'label',
            reply: 'feedback',
            why: 'explanation',
          }),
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
          space: eachItem({ say: 'label', path }, 'settings'),
          answers: 'capProof',
          solution: { fields: { settings, acts, plays: 'duration' } },
        },
      },
    }),
  },
};

/**
 * The renames for a recorded demo, in the format in which the user's saved items (_My work_) store
 * it.
 */
export const DEMO_RENAMES: RenameTable = {
  fields: {
    run: RUN_RENAMES,
    steps: eachItem({ run: RUN_RENAMES, interventions: timeline, goal: conditions }),
  },
};
