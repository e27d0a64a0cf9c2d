// @everyday
import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/library.ts';
import { parseRunFileText } from '../../../../src/app/persistence/documents.ts';
import { newRunOf } from '../../../../src/formats/scenario/run-file.ts';
import { draftProblemText, rejectedInputText } from '../../../../src/ui/wording/problem-text.ts';
import { loadEditorMessages } from '../../../../src/ui/text/editor/load.ts';
import { loadProblemMessages } from '../../../../src/ui/text/problems/load.ts';
import { LANGUAGE_CHOICES, loadWords } from '../../../../src/ui/text/load.ts';
import { fibreName } from '../../../../src/ui/text/names.ts';
import { RICH } from '../../../formats/link/rich.ts';

const all = await Promise.all(
  LANGUAGE_CHOICES.map(
    async ({ id }) =>
      [
        id,
        await loadEditorMessages(id),
        await loadWords(id),
        await loadProblemMessages(id),
      ] as const,
  ),
);

const PROBLEMS: readonly Problem[] = [
  { kind: 'out-of-range', path: 'fibres.1.latency.min', parameters: { expected: '>=1' } },
  { kind: 'out-of-range', path: 'duration', parameters: { expected: '<=86400000000' } },
  { kind: 'out-of-range', path: 'fibres.1.loss', parameters: { expected: '<=1' } },
  { kind: 'out-of-range', path: 'sites.0.id', parameters: { expected: 'id', received: '""' } },
  { kind: 'out-of-range', path: 'timeline.0.fibres', parameters: { expected: 'some' } },
  {
    kind: 'out-of-range',
    path: 'hosts.0.queue',
    parameters: { expected: 'whole', received: '0.5' },
  },
  { kind: 'wrong-type', path: 'sites.0.lon', parameters: { expected: 'number', received: 'NaN' } },
  { kind: 'wrong-type', path: 'duration', parameters: { expected: 'number', received: '"x"' } },
  { kind: 'wrong-type', path: 'hosts', parameters: { expected: 'Array', received: '7' } },
  { kind: 'unknown-reference', path: 'fibres.1.a', parameters: { what: 'site', id: 'pune' } },
  { kind: 'unreachable', path: 'services.main.hosts.2', parameters: { id: 'vashi' } },
  { kind: 'too-many-copies', path: 'services.main.dynamo.n', parameters: { level: 7, of: 5 } },
  { kind: 'contradicts', path: 'fibres.1.b', parameters: { with: 'fibres.1.a' } },
  { kind: 'duplicate', path: 'clients.0.id', parameters: { id: 'asha' } },
  { kind: 'too-busy', path: 'services.main.raft.heartbeat', parameters: { limit: 100_000 } },
];

describe.each(all)('scenario editor messages in the language %s', (_, strings, words, problems) => {
  it('validation errors use field labels and units instead of raw paths', () => {
    const texts = PROBLEMS.map((problem) =>
      draftProblemText({ words, text: strings, problems }, RICH, problem),
    );
    for (const [i, sentence] of texts.entries()) {
      const { path, kind } = PROBLEMS[i]!;
      expect(sentence, kind).not.toMatch(/undefined|NaN|\[object|\?|Array|[<>]=/);
      expect(sentence, kind).not.toContain(path);
    }
    expect(texts[0]).toContain('0.001\u00a0ms');
    expect(texts[1]).toContain('24\u00a0h');
    expect(texts[2]).toContain('100 %');
    expect(texts[0]).toContain(strings.fields.min);
  });

  it('the error for an invalid scenario file gives the field’s label, line number and path', () => {
    const path = `fibres.${RICH.fibres.length - 1}.latency.min`;
    const fibre = RICH.fibres.at(-1)!;
    const bad = { ...fibre, latency: { kind: 'uniform', min: 0, max: 5 } };
    const scenario = { ...RICH, fibres: [...RICH.fibres.slice(0, -1), bad] };
    for (const [file, field] of [
      [scenario, path],
      [{ ...newRunOf(RICH), scenario }, `scenario.${path}`],
    ] as const) {
      const opened = parseRunFileText(JSON.stringify(file));
      const rendered = opened.ok
        ? ''
        : rejectedInputText({ words, text: strings, problems }, opened.notice);
      expect(rendered).toContain(strings.things.fibres({ name: fibreName(words, fibre.id) }));
      expect(rendered).toContain(strings.fields.min);
      expect(rendered).toContain('0.001\u00a0ms');
      expect(rendered.endsWith(`(${field})`)).toBe(true);
      expect(rendered.toLowerCase().startsWith(`${problems.line({ line: '1' })}: `)).toBe(true);
    }
  });
});
