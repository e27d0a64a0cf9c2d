import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../../src/course/content/systems/load-text.ts';
import {
  resolveScenario,
  systemOf,
  systemTextInLanguage,
  baseScenarioOf,
} from '../../../src/engine/internal.ts';
import type { Run, Scenario } from '../../../src/engine/internal.ts';
import { newRunOf, runFileText } from '../../../src/formats/scenario/run-file.ts';
import { serializeSystemFile } from '../../../src/formats/scenario/system-file.ts';
import { playableRun } from '../../../src/engine/systems/playable-run.ts';
import { encodeLink } from '../../../src/formats/link/link.ts';
import { draftFromRun, draftText } from '../../../src/app/my-work/draft.ts';
import {
  draftLinkFragment,
  prunedSystemFields,
} from '../../../src/playground/editor/draft/draft.ts';
import { removeEntity } from '../../../src/playground/editor/draft/edits.ts';
import { withEntityName } from '../../../src/playground/editor/state/names.ts';
import {
  decodeFragment,
  parseRunFileText,
  type OpenRunResult,
} from '../../../src/app/persistence/documents.ts';
import { simulated } from '../runs.ts';
import { isSmall, sample } from '../../tiers.ts';

const FILE = readFileSync(
  new URL('../../../src/course/content/systems/cricket.json', import.meta.url),
  'utf8',
);

function runIn(opened: OpenRunResult): Run {
  if (!opened.ok) throw new Error(JSON.stringify(opened.notice));
  return opened.link.run;
}
const recordIn = (opened: OpenRunResult) => systemOf(runIn(opened).scenario)?.record;

const RUN = runIn(parseRunFileText(FILE));
const RECORD = recordIn(parseRunFileText(FILE))!;
const DRAFT = draftFromRun(RUN)!;

test('a system is unchanged after it is saved and reopened as a run file, an editor draft or a share link', () => {
  expect(parseRunFileText(FILE)).not.toHaveProperty('warning');
  expect(RECORD.text?.en?.['name']).toBe('Cricket score');
  expect(recordIn(parseRunFileText(runFileText(RUN, 1)))).toEqual(RECORD);
  expect(recordIn(parseRunFileText(draftText(DRAFT)))).toEqual(RECORD);
  expect(recordIn(decodeFragment(draftLinkFragment(DRAFT)))).toEqual(RECORD);
});

test('the system data embedded in a scenario does not affect the simulation', () => {
  const { system: _, ...plain } = RUN.scenario as Scenario;
  const [carrying, bare] = [RUN, newRunOf(plain)].map((run) =>
    simulated(run, 5_000_000).traceHash(),
  );
  expect(carrying).toBe(bare);
  expect(resolveScenario(RUN)).not.toHaveProperty('value.system');
});

test('a system file is not treated as a built-in system just because it has the same name', () => {
  const opened = parseRunFileText(FILE.replace('"cricket"', '"trains"'));
  expect(recordIn(opened)?.text).toEqual(RECORD.text);
  expect(systemOf(runIn(opened).scenario)?.builtIn).toBeUndefined();
  expect(systemOf({ ...RECORD.scenario, name: 'trains' })).toBeUndefined();
});

test('a saved run with invalid system data is rejected, naming the field', () => {
  expect(
    parseRunFileText(runFileText(RUN).replace('"reading":"stale-reads"', '"reading":"x"')),
  ).toMatchObject({
    notice: { parameters: { field: 'scenario.system.scoreboard.1.reading', id: 'x' } },
  });
});

test('if a system has no text in the requested language, its text in another language is used', () => {
  const texts = { hi: { name: 'स्कोर', about: 'क्या?' }, 'hi-Latn': { name: 'Score' } };
  expect(systemTextInLanguage(texts, 'en')).toEqual({ name: 'Score', about: 'क्या?' });
  expect(systemTextInLanguage(texts, 'hi')).toEqual(texts.hi);
});

test.each([
  { kind: 'site', id: 'delhi' },
  { kind: 'client', id: 'kabir' },
  { kind: 'service', id: 'boards' },
  { kind: 'wallet', id: 'runs', serviceId: 'boards' },
] as const)('a system’s demos are updated when a $what is renamed', (thing) => {
  const draft = withEntityName(DRAFT, thing, 'other');
  expect(prunedSystemFields(draft)).toEqual([]);
  const { demos } = recordIn(parseRunFileText(draftText(draft)))!;
  expect(demos).toHaveLength(RECORD.demos!.length);
  expect(JSON.stringify(demos)).toContain('other');
});

test.each([
  ['a file', DRAFT, ['demos']],
  ['a built-in example', draftFromRun(newRunOf('trains'))!, ['demos', 'prediction']],
])(
  'deleting a client from a system opened from %s removes only the demos that need that client',
  (_, whole, reduced) => {
    expect(prunedSystemFields(whole)).toEqual([]);
    const draft = removeEntity(whole, 'client', 'kabir');
    expect(prunedSystemFields(draft)).toEqual(reduced);
    const record = recordIn(parseRunFileText(draftText(draft)))!;
    expect(record.demos).toEqual([]);
    expect(record.scoreboard).toHaveLength(4);
  },
);

test('when a system has too much text for a share link, it is rejected with an error that names the size limit', () => {
  const noise = (from: number): string =>
    Array.from({ length: 50 }, (_, i) =>
      Math.sin(from + i)
        .toString(36)
        .slice(3, 12),
    ).join('');
  const more = Array.from({ length: 100 }, (_, i) => `"said.${i}": "${noise(50 * i)}",`);
  const run = runIn(parseRunFileText(FILE.replace('"en": {', `"en": { ${more.join('')}`)));
  expect(encodeLink({ run, playhead: 0 })).toMatchObject({
    problem: { kind: 'too-large', parameters: { limit: 16_000 } },
  });
});

test.each([
  ['"place.mumbia": "Bombay"', 'unused-text', 'place.mumbia'],
  ['"stage.payed": "Done"', 'unused-text', 'stage.payed'],
  ['"stage.paid": "$payer paid $payeee"', 'unknown-name', '$payeee'],
])(
  'a system file with a misspelt name in its texts opens with a warning that gives the line number: %s',
  (entry, kind, name) => {
    const file = FILE.replace('"name": "Cricket score",', (first) => `${first}\n${entry},`);
    const line = file.split('\n').indexOf(`${entry},`) + 1;
    expect(parseRunFileText(file)).toMatchObject({
      warning: { parameters: { kind, name, line, others: 0 } },
    });
  },
);

test.each(sample(BUILT_IN_SYSTEMS, ({ scenario }) => isSmall(scenario)))(
  'every text entry of the system $scenario.name is used',
  async (record) => {
    const text = { en: await loadSystemText(record.scenario.name, 'en') };
    const opened = parseRunFileText(serializeSystemFile({ ...record, text }));
    expect(opened.ok && opened.warning?.parameters['name']).toBeUndefined();
  },
);

test('a share link to a modified version of a system still contains the original scenario', () => {
  const record = { ...RECORD, variants: { whole: { timeline: [] } } };
  const cell = playableRun(record, RUN, { strategy: 'wait', variant: 'whole' });
  const opened = parseRunFileText(runFileText(cell));
  const link = opened.ok ? encodeLink(opened.link) : opened;
  const { scenario } = runIn(decodeFragment('value' in link ? link.value : ''));
  expect(baseScenarioOf(scenario)).toEqual(RUN.scenario);
  expect(systemOf(scenario)?.record.text).toEqual(RECORD.text);
  expect(draftFromRun(cell)!.system).toEqual(DRAFT.system);
});
