import { expect, test } from 'vitest';
import {
  readRoundTripTable,
  roundTripsAmong,
} from '../../src/formats/scenario/round-trip-table.ts';

function read(text: string) {
  const table = readRoundTripTable(text);
  return table.ok ? roundTripsAmong(table.value, table.value.names) : table;
}

test.each([
  'RTT between Pune<->Goa: 12ms; Pune<->Agra: 30ms; Goa<->Agra: 41ms',
  'Latencies: Pune-Goa 12 ms, Pune-Agra 30 ms, and Goa-Agra 41 ms.',
  'Pune to Goa = 12 | Pune to Agra = 30 | Goa to Agra = 41',
  'Pune to Goa=12 Pune-Agra=30 Goa-Agra=0.041 s',
  'Pune→Goa 12ms Pune→Agra 30ms\nGoa→Agra 41ms',
  'Ping from Pune to Goa is 12 ms. Pune to Agra is 30 ms. Goa to Agra is 41 ms.',
  'RTT between Pune and Goa: 12 ms\nRTT between Pune and Agra: 30 ms\nRTT between Goa and Agra: 41 ms',
])('pairs in running text are read like a line for each: %s', (text) => {
  expect(read(text)).toEqual(read('Pune,Goa,12\nPune,Agra,30\nGoa,Agra,41'));
});

test.each([
  'Pune,Goa,12\nPune,Agra,30\nGoa,Agra,41\nKochi is about 55 ms away from Goa in the rains',
  'Pune,Goa,12,but Pune to Agra takes 55 ms',
])('a time that is not read is named: %s', (text) => {
  const result = read(text);
  expect(result.ok ? result.value.notes[0] : result.problem).toMatchObject({ kind: 'unread-time' });
});
