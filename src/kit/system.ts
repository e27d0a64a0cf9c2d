import { useEffect, useMemo } from 'react';
import { PLACEHOLDER, readingsInTemplate } from '../engine/internal.ts';
import type { CaseGroup, NamedReading, Readings } from '../engine/internal.ts';
import { count, metres, rupees, shortTime } from '../i18n/format.ts';
import { useActions, useApp, useShell } from './context.ts';

export type SystemReadingValues = Readonly<Record<string, number | null>>;

const FORMATS: Readonly<Record<NamedReading['unit'], (value: number) => string>> = {
  count,
  rupees,
  metres,
  ms: (value) => shortTime(value * 1000),
  // Rounded down, so that 100 % is shown only if it is exact.
  share: (value) => `${Math.floor(value * 100 + 1e-9)}\u00a0%`,
};

export const formatReading = ({ unit }: NamedReading, value: number | null): string =>
  value === null ? '—' : FORMATS[unit](value);

export function useWanted(requests: readonly string[]): void {
  const { requestTimeline } = useActions();
  const json = JSON.stringify(requests);
  useEffect(() => {
    const readings = JSON.parse(json) as string[];
    if (readings.length === 0) return undefined;
    requestTimeline({ kind: 'readings', readings, isSubscribed: true });
    return () => requestTimeline({ kind: 'readings', readings, isSubscribed: false });
  }, [requestTimeline, json]);
}

/** Returns the operations or accounts that make up the metric `reading`. Null until the worker replies. */
export function useCases(reading: NamedReading | undefined): readonly CaseGroup[] | null {
  const request = JSON.stringify({ casesOf: reading });
  useWanted(reading ? [request] : []);
  return useApp(
    ({ timelineResults }) =>
      (timelineResults?.readings && timelineResults.cases?.[request]) ?? null,
  );
}

/**
 * Returns the named metrics at the playhead, or null until all are measured. Their definitions come from `among` if
 * given, or else from the system.
 */
export function useReadings(
  names: readonly string[],
  among?: Readings,
): SystemReadingValues | null {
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

/**
 * The system's text for `key`, with its metrics filled in. Null if there is no such text, or until the metrics are
 * measured.
 */
export function useSystemText(key: string | undefined): string | null {
  const { system } = useShell();
  const template =
    key !== undefined && system && Object.hasOwn(system.text, key) && system.text[key];
  const values = useReadings(template ? readingsInTemplate(template) : []);
  return template && values ? filled(template, system.record.readings, values) : null;
}

/** Fills a template's placeholders with metric values. A placeholder that names no metric stays as it is. */
export function filled(template: string, readings: Readings, values: SystemReadingValues): string {
  return template.replaceAll(PLACEHOLDER, (whole, name: string, one?: string, other?: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    const shown = formatReading(readings[name]!, value);
    return one === undefined ? shown : `${shown} ${value === 1 ? one : other}`;
  });
}
