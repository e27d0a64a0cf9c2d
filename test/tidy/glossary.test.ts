/** The glossary explains the terms that the screens use, and finds them there. */
import { describe, expect, test } from 'vitest';
import { TERMS, findTerms } from '../../src/words/glossary/terms.ts';
import { SOURCE_FILES, textsOf } from './texts.ts';

const found = (text: string): string[] =>
  findTerms(text).map(({ term, from, to }) => `${term}=${text.slice(from, to)}`);

describe('a term is found', () => {
  test.each([
    ['Replicas differ. One replica is stale.', ['replica=Replicas', 'staleRead=stale']],
    [
      'Partition tolerance is about a network partition.',
      ['partitionTolerance=Partition tolerance', 'partition=network partition'],
    ],
    [
      'Eventual consistency is one of the consistency models.',
      ['eventual=Eventual consistency', 'models=consistency models'],
    ],
    ['CP/AP, not “CA”', ['cp=CP', 'ap=AP', 'ca=CA']],
    ['BKC leads (term 2) and writes into its log.', ['term=term', 'log=log']],
    ['Naye term mein Raft log badalta hai.', ['term=term', 'log=Raft log']],
    ['हर replica अपने log में लिखता है।', ['replica=replica', 'log=log']],
    ['Acting in the past starts a branch.', ['branch=branch']],
  ])('in “%s”', (text, terms) => {
    expect(found(text)).toEqual(terms);
  });

  test.each([
    'In the long term, this term means little.',
    'Log in, and read the log file.',
    'Kuch log payment karte hain.',
    'Dark mode is no failure mode of the model.',
    'The bank’s branch debits at once.',
    'A cap on an app, ca. 3 s, says CAP Local.',
    'replica-1 is replicated; debug it.',
  ])('nowhere in “%s”', (text) => {
    expect(found(text)).toEqual([]);
  });
});

test('every entry but RPO and RTO is on some screen outside the glossary', () => {
  const used = SOURCE_FILES.filter(([file]) => !/glossary\/|^words\/cli\//.test(file))
    .filter(([file, code]) => file.startsWith('words/') || code.includes("'hi-Latn'"))
    .flatMap(([file, code]) => textsOf(code, file))
    // A single word in lower case may be an identifier.
    .filter(([, text]) => !/^[a-z-]+$/.test(text))
    .flatMap(([, text]) => findTerms(text).map(({ term }) => term));
  const expected = new Set([...used, 'rpo', 'rto']);
  expect(TERMS.filter((term) => !expected.has(term))).toEqual([]);
});
