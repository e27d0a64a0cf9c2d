import { expect, test } from 'vitest';
import { builtIn, findNameProblem, parseScenario } from '../../../src/engine/internal.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { draftProblems } from '../../../src/app/my-work/draft.ts';
import { newRunOf } from '../../../src/formats/scenario/run-file.ts';
import { withEntityName } from '../../../src/playground/editor/state/names.ts';
import { simulated } from '../runs.ts';

test.each(['Head Office', 'मुंबई सेंट्रल', 'Café 2', 'bkc', 'worli-2_a', 'क्\u200dष'])(
  'scenario validation allows spaces, hyphens and letters of any script in a name: %s',
  (text) => expect(findNameProblem(text, 'id')).toBeNull(),
);

test.each([
  '',
  ' x',
  'x ',
  'a  b',
  '-a',
  'a.b',
  'a+b',
  'a\nb',
  'a\u202eb',
  '<b>',
  '=1',
  'x'.repeat(41),
])(
  'scenario validation rejects a name that is empty, too long or has a misplaced or forbidden character: %j',
  (text) => expect(findNameProblem(text, 'id')).not.toBeNull(),
);

test('giving sites and clients names with Unicode or spaces keeps a scenario shareable and its trace hash unchanged', () => {
  const mumbai = builtIn('mumbai')!;
  const named = [
    [{ kind: 'site', id: 'bkc' }, 'Head Office'],
    [{ kind: 'site', id: 'worli' }, 'वर्ली नाका'],
    [{ kind: 'client', id: 'asha' }, 'Asha Rao'],
  ] as const;
  const scenario = named.reduce((draft, [thing, to]) => withEntityName(draft, thing, to), mumbai);
  expect(draftProblems(scenario)).toEqual([]);
  expect(scenario.hosts.map(({ id }) => id)).toContain('Head Office');
  expect(parseScenario(JSON.parse(JSON.stringify(scenario)))).toEqual({
    ok: true,
    value: scenario,
  });
  const run = {
    ...newRunOf(scenario),
    settings: [{ path: 'hosts.Head Office.queue', value: 8 }],
  };
  const encoded = encodeLink({ run, playhead: 0 });
  if (!encoded.ok) throw new Error('no link');
  expect(decodeLink(encoded.value)).toMatchObject({ ok: true, value: { run } });
  const hashes = [newRunOf(scenario), newRunOf(mumbai)].map((each) =>
    simulated(each, 5_000_000).traceHash(),
  );
  expect(hashes[0]).toBe(hashes[1]);
});
