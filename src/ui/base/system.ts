/** The system on screen, its sentences, and the values of its readings. */
import { useEffect, useMemo } from 'react';
import { PLACEHOLDER, readingsIn } from '../../engine/internal.ts';
import type { CaseGroup, NamedReading, Readings } from '../../engine/internal.ts';
import { count, rupees, shortTime } from '../../i18n/format.ts';
import { useActions, useApp, useShell } from './context.ts';

export type Values = Readonly<Record<string, number | null>>;

const FORMATS: Readonly<Record<NamedReading['unit'], (value: number) => string>> = {
  count,
  rupees,
  ms: (value) => shortTime(value * 1000),
  // Rounded down, so that 100 % means all.
  share: (value) => `${Math.floor(value * 100 + 1e-9)}\u00a0%`,
};

export const formatReading = ({ unit }: NamedReading, value: number | null): string =>
  value === null ? '—' : FORMATS[unit](value);

/** Has the worker keep these requests up to date while the component is mounted. */
function useWanted(requests: readonly string[]): void {
  const { requestTimeline } = useActions();
  const json = JSON.stringify(requests);
  useEffect(() => {
    const readings = JSON.parse(json) as string[];
    if (readings.length === 0) return undefined;
    requestTimeline({ kind: 'readings', readings, wanted: true });
    return () => requestTimeline({ kind: 'readings', readings, wanted: false });
  }, [requestTimeline, json]);
}

/** The cases behind a reading, at the playhead. Null until they are found. */
export function useCases(reading: NamedReading | undefined): readonly CaseGroup[] | null {
  const request = JSON.stringify({ casesOf: reading });
  useWanted(reading ? [request] : []);
  return useApp(
    ({ timelineResults }) =>
      (timelineResults?.readings && timelineResults.cases?.[request]) ?? null,
  );
}

/** The values of the readings with these names, by default the system's, at the playhead. Null until all are measured. */
export function useReadings(names: readonly string[], among?: Readings): Values | null {
  const { system } = useShell();
  const readings = among ?? system?.record.readings ?? {};
  const known = [...new Set(names)].filter((name) => Object.hasOwn(readings, name));
  const request = JSON.stringify(known.map((name) => [name, JSON.stringify(readings[name])]));
  const entries = useMemo(() => JSON.parse(request) as [string, string][], [request]);
  useWanted(entries.map(([, json]) => json));
  const measured = useApp(({ timelineResults }) => timelineResults?.readings);
  return useMemo(
    () =>
      entries.every(([, json]) => measured?.[json] !== undefined)
        ? Object.fromEntries(entries.map(([name, json]) => [name, measured![json]!]))
        : null,
    [entries, measured],
  );
}

/** The system's sentence with this key, its readings filled in. Null if there is none, or it is not measured yet. */
export function useSystemText(key: string | undefined): string | null {
  const { system } = useShell();
  const template =
    key !== undefined && system && Object.hasOwn(system.text, key) && system.text[key];
  const values = useReadings(template ? readingsIn(template) : []);
  return template && values ? filled(template, system.record.readings, values) : null;
}

/** A placeholder that names no reading stays as it is. */
export function filled(template: string, readings: Readings, values: Values): string {
  return template.replaceAll(PLACEHOLDER, (whole, name: string, one?: string, other?: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    const shown = formatReading(readings[name]!, value);
    return one === undefined ? shown : `${shown} ${value === 1 ? one : other}`;
  });
}
