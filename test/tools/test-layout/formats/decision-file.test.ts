import { describe, expect, test } from 'vitest';
import { findCityByName } from '../../../../src/engine/internal.ts';
import { DEFAULT_DECISION } from '../../../../src/tools/model.ts';
import { en } from '../../../../src/tools/test-layout/text/decide/en.ts';
import { en as problems } from '../../../../src/ui/text/problems/en.ts';
import {
  decisionProblemText,
  decisionNoteText,
} from '../../../../src/tools/reports/decision/text.ts';
import * as files from '../../../../src/tools/test-layout/formats/decision-file.ts';
import type { ResultWithNotes } from '../../../../src/tools/test-layout/formats/decision-notes.ts';
import { readRoundTripTable } from '../../../../src/tools/test-layout/formats/round-trip-table.ts';
import {
  decodeDecision,
  encodeDecision,
} from '../../../../src/tools/test-layout/formats/decision-link.ts';

function valueOf<T>(read: ResultWithNotes<T>): T {
  if (read.ok) return read.value;
  throw new Error(decisionProblemText(en, problems, read.problem));
}

function pasted(text: string, sites?: readonly string[]) {
  const table = valueOf(readRoundTripTable(text));
  const file = valueOf(files.withSitesFromTable(DEFAULT_DECISION, table, sites ?? table.names));
  const { decision, warnings } = valueOf(files.resolveDecision(file));
  return {
    ...decision,
    names: decision.sites.map(({ id }) => id),
    warnings: warnings.map((warning) => decisionNoteText(en, warning)),
  };
}

const fromFile = (text: string) =>
  valueOf(files.resolveDecision(valueOf(files.readDecisionFile(text))));

const EVEN_SPLIT = expect.stringContaining('has exactly half of the 6 replicas');
const CITIES = ['Mumbai', 'Delhi', 'Bengaluru'];
const CSV = 'Source,Mumbai,Delhi,Bengaluru\nMumbai,,30,25\nDelhi,30,,40.5\nBengaluru,25,40.5,\n';
const MATRIX = [
  [0.5, 30, 25],
  [30, 0.5, 40.5],
  [25, 40.5, 0.5],
];
const TABS = CSV.replaceAll(',', '\t');

describe('parsing a table of round-trip times between sites', () => {
  test.each(
    Object.entries({
      commas: CSV,
      tabs: TABS,
      'tabs and a decimal comma': TABS.replaceAll('.', ','),
      'semicolons and a decimal comma': `sep=;\n${CSV.replaceAll(',', ';').replaceAll('.', ',')}`,
      'quoted cells': CSV.replaceAll(/[^,\n]+/g, '"$&"').replaceAll('.', ','),
      Markdown:
        '# Latency, in ms\n\n| Source | Mumbai | Delhi | Bengaluru |\n|---|--:|--:|--:|\n| **Mumbai** | | 30 | 25 |\n| **Delhi** | 30 | | 40.5 |\n| **Bengaluru** | 25 | 40.5 | |',
      'space-aligned columns':
        '           Mumbai  Delhi  Bengaluru\nMumbai     -  30  25\nDelhi      30  -  40.5\nBengaluru  25  40.5  -',
      'spaces and an empty diagonal':
        '           Mumbai  Delhi  Bengaluru\nMumbai             30     25\nDelhi      30             40.5\nBengaluru  25      40.5',
      'a right-aligned upper triangle':
        'Source  Mumbai  Delhi  Bengaluru\nMumbai       0     30         25\nDelhi               0       40.5',
      'the unit (s) in the top-left cell':
        'RTT (s),Mumbai,Delhi\nDelhi,0.03\nBengaluru,25 ms,0.0405',
      'the unit (µs) in the title':
        'Round trips in µs\n,Mumbai,Delhi\nDelhi,30000\nBengaluru,25000,40500',
      'labels that resemble units': `Regions in US\n${CSV.replace('Source', 'Region(s)')}`,
      'a title, a byte order mark, empty rows and CRLF':
        `\uFEFFRound trips,P50\nYear,2025\n,,,\n${CSV.replace('\nDelhi', '\n\nDelhi')}Source: our probes`.replaceAll(
          '\n',
          '\r\n',
        ),
      'an empty top-left cell': TABS.replace('Source', ''),
      'no top-left cell': TABS.replace('Source\t', ''),
      'an empty first column': CSV.replaceAll(/^(?=.)/gm, ','),
      'row numbers':
        'No,Source,Mumbai,Delhi,Bengaluru\n1,Mumbai,,30,25\n2,Delhi,30,,40.5\n3,Bengaluru,25,40.5,',
      'row names in the last column':
        'Mumbai,Delhi,Bengaluru,Source\n,30,25,Mumbai\n30,,40.5,Delhi\n25,40.5,,Bengaluru',
      'site names in mixed order and letter case':
        ',BENGALURU, mumbai ,delhi (ms)\nDelhi,40.5,30,0\nMumbai,25,-,30\nBengaluru,,25,40.5',
      'an upper triangle': ',Mumbai,Delhi,Bengaluru\nMumbai,,30,25\nDelhi,,,40.5\nBengaluru,,,',
      'a lower triangle without its diagonal': ',Mumbai,Delhi\nDelhi,30\nBengaluru,25,40.5',
      'a lower triangle without a top-left cell or diagonal':
        'Mumbai,Delhi,Bengaluru\nDelhi,30\nBengaluru,25,40.5',
      'a lower triangle without a top-left cell or last column':
        'Mumbai,Delhi\nDelhi,30\nBengaluru,25,40.5',
      'slightly asymmetric times': CSV.replace('Mumbai,,30', 'Mumbai,,29').replace(
        'Delhi,30',
        'Delhi,31',
      ),
      '0, a dash and n/a for missing values':
        ',Mumbai,Delhi,Bengaluru\nMumbai,0,0,25\nDelhi,30,0,-\nBengaluru,n/a,40.5,0',
      'a unit in the cells':
        ',Mumbai,Delhi,Bengaluru\nMumbai,,30 ms,0.025 s\nDelhi,0.03s,,40.5MS\nBengaluru,25,40500 µs,',
      'a row of averages and a column of comments':
        'Source,Mumbai,Delhi,Bengaluru,Owner\nMumbai,,30,25,ops\nDelhi,30,,40.5,\nBengaluru,25,40.5,,\nAverage,27.5,35,33,',
      'its columns split over two tables':
        'Source,Mumbai\nDelhi,30\nBengaluru,25\n\nSource,Delhi\nMumbai,30\nBengaluru,40.5',
    }),
  )('gives the same latency matrix when the table is written with %s', (_, text) => {
    expect(pasted(text).names.toSorted()).toEqual(CITIES.toSorted());
    expect(pasted(text, CITIES)).toMatchObject({ roundTripsMs: MATRIX, warnings: [] });
  });

  test.each([
    [
      'a site pair with no time in either direction',
      CSV.replace('40.5\n', '0\n').replace('40.5', ''),
      'Delhi–Bengaluru is missing',
    ],
    ['a non-numeric time', CSV.replace('Delhi,30', 'Delhi,slow'), 'Line 3, Delhi–Mumbai: “slow”'],
    ['a negative time', CSV.replace('25', '-25'), 'Line 2, Mumbai–Bengaluru: “-25”'],
    ['an ambiguous comma', TABS.replace('25', '1,200'), 'Line 2, Mumbai–Bengaluru: the comma'],
    [
      'an unquoted decimal comma',
      CSV.replaceAll('.', ','),
      'Line 3, Delhi: “5” has no name above it',
    ],
    ['conflicting duplicate rows', `${CSV}delhi,33,,40.5`, 'Line 5, Delhi–Mumbai: “33” differs'],
    [
      'a row without a name',
      CSV.replace('Delhi,30', ',30'),
      'Line 3: the row with “30” has no name',
    ],
    ['an ambiguous top-left cell', 'A,B,C\nB,10\nC,25,20', 'Line 1: is “A” a data centre?'],
    ['a table without site names', '0,30\n30,0', 'No table of round trips'],
  ])('the parser rejects %s, with an error that says where the problem is', (_, text, message) => {
    expect(() => pasted(text)).toThrow(message);
  });

  test('warns about asymmetric round-trip times, and about a time faster than light', () => {
    const { roundTripsMs, warnings } = pasted(',Mumbai,Delhi\nMumbai,2,8\nDelhi,10,');
    expect(roundTripsMs).toEqual([
      [2, 9],
      [9, 0.5],
    ]);
    expect(warnings).toEqual([
      expect.stringContaining('over 10% apart'),
      expect.stringMatching(/^Mumbai–Delhi needs at least 11.5 ms.* One way, perhaps\?$/),
      EVEN_SPLIT,
    ]);
  });

  test('the top-left cell is read as a heading, not a site, when that makes the round-trip times plausible', () => {
    const table = valueOf(readRoundTripTable('A,B,C\nB,1\nC,25,2'));
    expect(table).toMatchObject({ names: ['B', 'C'], skippedNames: ['A'] });
  });

  test('warns if a site’s round trip to itself is longer than that to another site', () => {
    const { warnings } = pasted('\tB\tC\nB\t30\nC\t25\t40');
    expect(warnings).toEqual([
      expect.stringContaining('within B, 30 ms, is longer than the one to C'),
      expect.stringContaining('within C, 40 ms, is longer than the one to B'),
      EVEN_SPLIT,
    ]);
  });

  test.each([
    [[3, 3], { a: 'Mumbai', b: 'Delhi', total: 6 }],
    [[1, 3, 2], { a: 'Delhi', total: 6 }],
    [[3, 2], undefined],
    [[3, 3, 1], undefined],
    [[2, 2, 2], undefined],
  ])(
    'warns of a possible even split only if one site holds exactly half of the replicas (replicas per site: %j)',
    (replicas, parameters) => {
      const sites = replicas.map((n, i) => ({ ...DEFAULT_DECISION.sites[i]!, replicas: n }));
      const { warnings } = fromFile(JSON.stringify({ version: 1, kind: 'decision', sites }));
      expect(warnings.find(({ kind }) => kind === 'even-split')?.parameters).toEqual(parameters);
    },
  );

  test('the parser rejects a table with more than 16 data centres unless the user chooses a subset', () => {
    const names = [
      'Central India',
      'Singapore',
      'ap-south-1',
      ...Array.from({ length: 47 }, (_, i) => `Region ${i}`),
    ];
    const rows = names.map((name, i) => [
      name,
      ...names.slice(0, 40).map((_, j) => (j === 30 ? '?' : 10 * (i + j))),
    ]);
    const text = [['Source', ...names.slice(0, 40)], ...rows]
      .map((row) => row.join(','))
      .join('\n');
    expect(pasted(text, ['singapore', 'AP-SOUTH-1']).roundTripsMs[0]).toEqual([20, 30]);
    expect(() => pasted(text)).toThrow('50 data centres. Choose at most 16');
    expect(pasted(text, ['Pune', 'Singapore']).names).toEqual(['Central India', 'Singapore']);
    expect(() => pasted(text, ['Kochi', 'Singapore'])).toThrow('no “Kochi”');
  });

  test('maps the names of India’s cloud regions to cities', () => {
    const names = [
      'ap-south-1',
      'Asia Pacific (Hyderabad)',
      'centralindia',
      'asia-south2',
      'Singapore',
    ];
    expect(names.map((name) => findCityByName(name)?.name)).toEqual([
      'Mumbai',
      'Hyderabad',
      'Pune',
      'Delhi',
      undefined,
    ]);
  });
});

describe('the input file for comparing consistency levels (a decision file)', () => {
  const fileOf = (more: object) =>
    JSON.stringify(
      { version: 1, kind: 'decision', sites: [{ id: 'mumbai' }, { id: 'delhi' }], ...more },
      null,
      1,
    );

  test('round-trip times that the file omits are estimated, and a warning says so', () => {
    const { decision, warnings } = fromFile(
      fileOf({ data: 'Stock', deadline: '250 ms', levels: ['raft'] }),
    );
    expect(decision).toMatchObject({ data: 'stock', deadline: 250_000, levels: ['RAFT'] });
    expect(decision.roundTripsMs[0]).toEqual([0.5, 27.6]);
    expect(warnings.map(({ kind }) => kind)).toEqual(['estimated', 'even-split']);
  });

  test.each([
    [
      {
        roundTripsMs: [
          [0, 0],
          [null, 0],
        ],
      },
      'mumbai–delhi is missing',
    ],
    [{ roundTripsMs: [[0, 30]] }, '2 rows of 2 numbers'],
    [{ sites: [{ id: 'mumbai' }, { id: 'Tokyo' }] }, 'mumbai–Tokyo is missing'],
    [{ sites: [{ id: 'mumbai' }, { id: 'Mumbai' }] }, 'listed twice'],
    [{ sites: [{ id: 'mumbai' }] }, 'At least two'],
    [{ sites: Array.from({ length: 17 }, (_, i) => ({ id: `s${i}` })) }, /sites.*16/],
    [{ levels: ['QUORUMM'] }, /line 13.*QUORUMM/],
    [{ hours: { siteIsolated: 8000, storm: 800 } }, 'more than a year'],
  ])(
    'loading an invalid decision file throws an error that says what is wrong: %j',
    (more, message) => {
      expect(() => fromFile(fileOf(more))).toThrow(message);
    },
  );

  test('is unchanged by saving and reloading it, or by a round trip through a share link', () => {
    const file = { ...DEFAULT_DECISION, deadline: 123_456, keys: 7 };
    expect(valueOf(files.readDecisionFile(files.serializeDecisionFile(file)))).toEqual(file);
    expect(JSON.parse(decodeDecision(encodeDecision(file))!)).toEqual(file);
    expect(decodeDecision(encodeDecision(file).slice(0, -9))).toBeNull();
  });

  test('a decision file can still be opened from a share link made by the first release', () => {
    const link = '1.G-hEgF8VSurAqhIYwViTjbGBjpFprE40kAbzTQyAHCNTIA3mj6YlGqQlAA';
    expect(fromFile(decodeDecision(link)!).decision).toMatchObject({
      data: 'money',
      deadline: 1_000_000,
      prices: { machineMonth: 25_000 },
      sites: CITIES.map((id) => ({ id })),
    });
  });
});
