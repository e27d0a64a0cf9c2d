import { describe, expect, test } from 'vitest';
import { en } from '../../../../../src/tools/test-layout/text/decide/en.ts';
import { en as problems } from '../../../../../src/ui/text/problems/en.ts';
import { decisionProblemText } from '../../../../../src/tools/reports/decision/text.ts';
import { looksLikeDecisionFile } from '../../../../../src/tools/test-layout/formats/decision-file.ts';
import type { ResultWithNotes } from '../../../../../src/tools/test-layout/formats/decision-notes.ts';
import {
  readRoundTripTable,
  roundTripsAmong,
} from '../../../../../src/tools/test-layout/formats/round-trip-table.ts';
import { parseRoundTripMs } from '../../../../../src/tools/test-layout/formats/table/cell.ts';
import { searchSites } from '../../../../../src/tools/test-layout/formats/table/sites.ts';

function valueOf<T>(result: ResultWithNotes<T>): T {
  if (result.ok) return result.value;
  throw new Error(decisionProblemText(en, problems, result.problem));
}

function read(text: string, sites?: readonly string[]) {
  expect(looksLikeDecisionFile(text)).toBe(false);
  const table = valueOf(readRoundTripTable(text));
  const { names, matrix, notes } = valueOf(roundTripsAmong(table, sites ?? table.names));
  const times = matrix.flatMap((row, i) =>
    row.flatMap((ms, j) => (j > i ? [ms ?? matrix[j]![i]] : [])),
  );
  return { places: table.names.length, names, times, notes: notes.map(({ kind }) => kind) };
}

const SITES = ['Pune', 'Kolkata', 'Tokyo'];
const EXPECTED = { places: 3, times: [36, 120, 95.5] };
const GRID = ',Pune,Kolkata,Tokyo\nPune,1,36,120\nKolkata,36,1,95.5\nTokyo,120,95.5,1';
const HALVES = ',Pune,Kolkata,Tokyo\nPune,0,18,60\nKolkata,18,0,47.75\nTokyo,60,47.75,0';
const PAIRS = 'Pune,Kolkata,36\nPune,Tokyo,120\nKolkata,Tokyo,95.5';
const pairs = (line: string): string => PAIRS.replace(/(.+),(.+),(.+)/g, line);
const STACKED = GRID.replace(/,([\d.]+)/g, '\n$1ms');

const FORMS: readonly (readonly [form: string, csv: string, ...notes: string[]])[] = [
  ['a grid', GRID],
  ['a grid with former names', GRID.replace('Kolkata', 'Calcutta'), 'same-site'],
  [
    'a grid with codes above cities',
    GRID.replace(/.*/, ',centralindia,CCU,ap-northeast-1'),
    'same-site',
    'same-site',
    'same-site',
  ],
  ['a grid with longer names in its rows', GRID.replace(/^(\w)\w+/gm, '$& (dc-$1)')],
  ['a grid with two columns of labels', `City,Owner${GRID.replace(/^\w+/gm, '$&,ops')}`, 'skipped'],
  ['a triangle with its names last', 'Tokyo,Kolkata,Pune,\n120,36,-,Pune\n95.5,-,-,Kolkata'],
  ['one-way times, by the corner', `one way ms${HALVES}`, 'one-way'],
  ['one-way times, by the title', `Delay (RTT/2)\n${HALVES}`, 'one-way'],
  ['one-way times, by a footnote', `${HALVES}\nAll times are one-way`, 'one-way'],
  ['round trips that are said not to be one-way', `RTT (not one-way)${GRID}`],
  ['approximate times', GRID.replace(/,(?=\d\d)/g, ',~').replace(/,1\b/g, ',<1'), 'cell-bound'],
  ['ping summaries', GRID.replace(/[\d.]+/g, '0.5/$&/200/0.4'), 'cell-summary'],
  ['percentiles', `p50/p95/p99${GRID.replace(/[\d.]+/g, '$&/150/200')}`, 'cell-summary'],
  ['pairs', `src,dst,latency\n${PAIRS}`],
  ['pairs without a header', PAIRS],
  ['pairs with an alias', PAIRS.replace('Kolkata', 'Calcutta'), 'same-site'],
  [
    'pairs with statistics',
    `probe,min,avg,max,to,from\n${pairs('icmp,9,$3,300,$2,$1')}`,
    'column-used',
  ],
  [
    'pairs, one-way in µs',
    'a,b,one_way_us\nPune,Kolkata,18000\nPune,Tokyo,60000\nKolkata,Tokyo,47750',
    'one-way',
  ],
  ['pairs in one cell', `Link,Ping,Remark\n${pairs('$1 <-> $2,$3 ms,leased')}`],
  ['hyphenated pairs', pairs('$1-$2,$3')],
  ['a copied web page', `From / To${STACKED}`],
  ['a copied web page with an empty diagonal', STACKED.replaceAll('\n1ms', '')],
  ['one cell on each line', `Region${GRID.replaceAll(',', '\n')}`],
];

const SAVED: Readonly<Record<string, (csv: string) => string>> = {
  unchanged: (csv) => csv,
  tabs: (csv) => csv.replaceAll(',', '\t'),
  'decimal commas': (csv) => csv.replaceAll(',', ';').replaceAll('.', ','),
  quoted: (csv) => csv.replace(/[^,\n]+/g, '"$&"'),
  Windows: (csv) => `\uFEFF${csv.replaceAll('\n', '\r\n')}\r\n`,
  'empty rows and columns': (csv) => csv.replace(/.+/g, ',$&,,\n,,,'),
  'title and footer': (csv) => `Network survey 2025\n\n${csv}\n\nMeasured by the platform team`,
  'spaces around cells': (csv) => csv.replaceAll(',', ' ,\u00a0'),
  Markdown: (csv) => csv.replaceAll(',', ' | ').replace(/.+/g, '| $& |'),
};

test.each(FORMS)('%s: every way of saving it gives the same matrix', (_, csv, ...notes) => {
  for (const [way, save] of Object.entries(SAVED))
    expect(read(save(csv), SITES), way).toMatchObject({ ...EXPECTED, notes });
});

const MAP = { Pune: { Kolkata: 36, Tokyo: '120 ms' }, Tokyo: { Kolkata: 95.5, Tokyo: null } };
const json = (value: unknown): string => JSON.stringify(value, null, 1);

test.each([
  pairs('- $1 to $2: $3 ms'),
  pairs('$1 → $2 $3ms'),
  pairs('$1 – $2 = $3').replace('.', ','),
  pairs('$1 $2 $3'),
  pairs('$1, $2: $3 ms.'),
  'One way latency\nPune-Kolkata 18\nPune-Tokyo 60\nKolkata-Tokyo 47.75',
  GRID.replace(/[A-Z]\w+/g, '$&\nour-$&-1').replaceAll(',', '\t'),
  pairs('$1 -> $2: rtt min/avg/max/mdev = 1.0/$3/300.1/0.2 ms'),
  GRID.replace(/(\w)[a-z]+/g, '$&\n(dc$1)').replaceAll(',', '\t\n'),
  json(MAP),
  json({
    version: 2,
    metadata: { samples: 10 },
    result: { p99: { Pune: { Tokyo: 400 } }, p50: MAP },
  }),
  json({
    unit: 's',
    oneWay: true,
    data: { 'Pune-Kolkata': 0.018, 'Pune-Tokyo': 0.06, 'Tokyo-Kolkata': 0.04775 },
  }),
  json(MAP).replace(/36|95.5|"120 ms"/g, '{"min": 2, "avg": $&}'),
  json({
    sites: SITES,
    rtt: [
      [0, 36, 120],
      [36, 0, 95.5],
      [120, 95.5, 0],
    ],
  }),
  `[${pairs('{"from": "$1", "to": "$2", "rttMs": $3},')}]`,
  `\`\`\`json\n${json(MAP)}\n\`\`\``,
])('reads typed lines and JSON: %j', (text) => {
  expect(read(text, SITES)).toMatchObject(EXPECTED);
});

test.each([
  ['≈ 12', 12],
  ['< 2 ms', 2],
  ['10–14 ms', 12],
  ['0.01–0.014 s', 12],
  ['12 ± 3 ms', 12],
  ['12¹', 12],
  ['6 ms (one-way)', 12],
  ['Minimum = 9ms, Maximum = 20ms, Average = 12ms', 12],
  ['12/9/20', 'bad-cell'],
  ['12/14', 'bad-cell'],
  ['~1,200', 'ambiguous-cell'],
])('the cell %s is read as %s', (cell, ms) => {
  expect(parseRoundTripMs(cell)).toBe(ms);
});

test.each([
  [
    GRID.replace('\nKolkata', '\nKolkatta'),
    'Line 3: the row “Kolkatta” has no column, and the column “Kolkata”',
  ],
  [HALVES.replace('Tokyo', 'Backup'), 'the row “Tokyo” has no column, and the column “Backup”'],
  [
    ',Pune,Kolkata\nKolkta,36\nTokyo,120,95',
    'the row “Kolkta” has no column, and the column “Kolkata”',
  ],
  [GRID.replace(/.*/, ',P,K,T'), 'the row “Pune” has no column, and the column “P”'],
  [PAIRS.replace('\nKolkata', '\nKolkaat'), 'Line 3: are “Kolkaat” and “Kolkata” one'],
  [PAIRS.replace('120', '>300'), 'Line 2, Pune–Tokyo: “>300”'],
  [`${pairs('$1 to $2: $3')}\nPune to Goa: slow`, 'Line 4, Pune–Goa: “slow”'],
  [PAIRS.replace('36', 'slow'), 'Line 1, Pune–Kolkata: “slow”'],
  [PAIRS.replace('Pune,Tokyo', ',Tokyo'), 'Line 2: the row with “120” does not name two'],
  [`from,to,rtt\n${PAIRS.replace('.', ',')}`, 'Line 4, Kolkata: “5” has no name above it'],
  [`from,to,May,June\n${pairs('$&,7')}`, 'Line 1: which column'],
  [`from,to,km\n${PAIRS}`, 'Line 1: which column'],
  [`One-way RTT${GRID}`, 'both “one-way” and “round trip”'],
  [STACKED.replace('\n120ms', ''), 'Line 2, Pune: the row needs 3 times and has 2'],
  [STACKED.replace('120ms', '-120ms'), 'Line 5, Pune–Tokyo'],
  [json(MAP).replace('95.5', '"down"'), 'Line 7, Tokyo–Kolkata: “down”'],
  [json({ may: MAP, june: MAP }), 'several tables: may, june'],
  ['{"Pune": {"Tokyo": 1, "Tokyo": 2}}', '“Pune.Tokyo” is given twice'],
  [Array.from({ length: 1001 }, (_, i) => `hub,s${i},9`).join('\n'), 'more than 1000 places'],
])('a table that cannot be read gets a message that says where (%#)', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test.each([
  ',Pune,Tokyo\nTokyo,120\nPune (DR),2,121',
  ',ap-south-1,Tokyo\nTokyo,120\nMumbai,2,121',
  'Mumbai,ap-south-1,2\nMumbai,asia-south1,3\nap-south-1,asia-south1,2',
  ',dc-a,dc-b\ndc-b,1\ndc-c,2,1',
  ',Site A,Site B,Site C\nSite A,,2,3\nSite B,,,2',
  ',Mumbai DC,Mumbai DR\nMumbai DR,1\nMumbai Lab,2,1',
])('sites in one city stay apart: %j', (text) => {
  expect(read(text).places).toBe(3);
});

describe('finding a site', () => {
  const names = [
    'us-east-1',
    'EU (London) eu-west-2',
    'asia-south1',
    'ap-south-1',
    'Our Kochi rack',
  ];
  const text = [['', ...names], ...names.map((name) => [name, ...names.map(() => 50)])].join('\n');

  test('by its code, its city or a word of its name', () => {
    expect(read(text, ['N. Virginia', 'EU-WEST-2', 'kochi']).names).toEqual([
      names[0],
      names[1],
      names[4],
    ]);
    expect(() => read(text, ['Bombay'])).toThrow(
      'several places in the table: ap-south-1, asia-south1',
    );
    expect(() => read(text, ['europe-west2'])).toThrow('no “europe-west2”');
  });

  test('a search matches part of a city’s name, and sorts what it finds', () => {
    const { sites } = valueOf(readRoundTripTable(text));
    expect(searchSites(sites, 'mum')).toEqual(['ap-south-1', 'asia-south1']);
  });
});

test.each([
  `${GRID}\nSource: ping,12/03/2025`,
  `${GRID}\nMeasured,2025-03`,
  GRID.replace(/\d$/gm, '$&,99.9%').replace('Tokyo', 'Tokyo,Uptime'),
  `RTT measured each way\n${GRID}`,
  `Round trips (one-way is half)\n${GRID}`,
  `Probes in Us\n${GRID}`,
  ...['east_us', 'Mumbai (S)', '3 (Tokyo)', 'To Kwa Wan'].map((name) =>
    GRID.replaceAll('Tokyo', name),
  ),
  ',Kolkata,eastUs\nPune,36,120\nKolkata,,95.5',
  '#,Pune,Kolkata,Tokyo,Site\n1,1,36,120,Pune\n2,36,1,95.5,Kolkata\n3,120,95.5,1,Tokyo',
])('a name or remark is not taken for a time, a unit or a direction: %j', (text) => {
  expect(read(text)).toMatchObject(EXPECTED);
});

test('the hyphenated name of a single row is not split into a pair', () => {
  expect(read(',eu-west\nus-east,80').names).toEqual(['us-east', 'eu-west']);
  expect(read('Link,RTT\nhq-dr,80').names).toEqual(['hq', 'dr']);
});

const UPPER = ',Kolkata,Tokyo\nPune,36,120\nKolkata,,95.5';
const LOWER = ',Pune,Kolkata\nKolkata,36,\nTokyo,120,95.5';

test.each([GRID, UPPER, LOWER, PAIRS, STACKED, json(MAP)])(
  'a site may be named Self: %j',
  (text) => {
    for (const site of SITES) {
      const sites = SITES.map((name) => name.replace(site, 'Self'));
      expect(read(text.replaceAll(site, 'Self'), sites)).toMatchObject(EXPECTED);
    }
  },
);

test.each([
  GRID.replace(/\b1\b/g, 'self'),
  STACKED.replaceAll('1ms', 'self'),
  `Pune,Pune,self\n${PAIRS}`,
  json(MAP).replace('null', '"self"'),
  'Pune,Kolkata,Tokyo,\nself,36,120,Pune\n36,self,95.5,Kolkata\n120,95.5,self,Tokyo',
])('“self” on the diagonal is no site: %j', (text) => {
  expect(read(text, SITES)).toMatchObject(EXPECTED);
});

test.each(['{draft} Survey', '{{title}}', '[[Network]]', '{"run": 3}'])(
  'the title %s does not make a table JSON',
  (title) => {
    for (const text of [GRID, PAIRS]) expect(read(`${title}\n${text}`)).toMatchObject(EXPECTED);
  },
);

test.each([
  json(MAP).slice(0, -1),
  `{\n${pairs('"$1-$2": $3,')}`,
  `[\n${pairs('["$1","$2",$3,0],')}`,
])('JSON that is cut short is refused as JSON: %j', (text) => {
  expect(readRoundTripTable(text)).toMatchObject({ problem: { kind: 'not-json' } });
});

test.each([
  'Samples,100,200',
  'Probe,Count,Size\nping,100,64',
  'Survey,draft\nSamples,100,200',
  'Year,Month\n2025,3',
  'ping-test,100,64',
])('numbers above the header are no round trips: %j', (preamble) => {
  for (const text of [GRID, UPPER, GRID.replace(/[A-Z]/g, 'dc-$&')])
    expect(read(`${preamble}\n${text}`)).toMatchObject(EXPECTED);
});

test.each([
  'Timeouts are in seconds',
  '* Ping interval in seconds.',
  'Note: recovery time is given in seconds',
  'Times are medians. Failover happens in seconds',
  'Uptime (s)',
  'Replication is one-way',
])('a footnote about something else converts nothing: %s', (footnote) => {
  for (const text of [GRID, PAIRS]) expect(read(`${text}\n${footnote}`)).toMatchObject(EXPECTED);
});

test.each([
  'All times are in seconds',
  '* In seconds.',
  'Note: measured in seconds',
  'Unit: s',
  'Network latencies between our sites are in seconds',
  'Source: ping, values in seconds',
])('a footnote about the times gives their unit: %s', (footnote) => {
  for (const text of [GRID, PAIRS]) {
    const seconds = text.replace(/[\d.]+/g, '$&e-3');
    expect(read(`${seconds}\n${footnote}`)).toMatchObject(EXPECTED);
  }
});

test.each(['1-3', '<5', '~2', '24/7'])(
  'remarks such as %s are left out with a warning',
  (remark) => {
    for (const text of [GRID, UPPER, LOWER]) {
      const wide = text.replace(/\n.+/g, `$&,${remark}`);
      for (const table of [wide, wide.replace('\n', ',Racks\n'), `${text}\nRacks,${remark}`])
        expect(read(table, SITES)).toMatchObject({ ...EXPECTED, notes: ['skipped'] });
    }
  },
);

test('a triangle of ranges keeps the sites that have only a row or a column', () => {
  expect(read(',Lab,Backup\nHQ,35-37,110-130\nLab,1,95-96')).toMatchObject(EXPECTED);
});

test('a column loses its “To” only if it then names a row', () => {
  expect(read(UPPER.replace('Tokyo', 'To Kwa Wan')).names).toContain('To Kwa Wan');
  expect(read(GRID.replace(/,(?=[A-Z])/g, ',To '))).toMatchObject({ ...EXPECTED, names: SITES });
});
