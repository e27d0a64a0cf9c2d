/**
 * Handles the run setting `protocol`, which holds the source code of a user-written protocol. If
 * the run also has a `mode`, the built-in protocol of that mode is simulated instead. The setting
 * stays in the run, so the user's code is not lost.
 */
import type { Run, Scenario } from './types.ts';

export const PROTOCOL_SETTING_PATH = 'protocol';

export function protocolSourceOf({ settings }: Pick<Run, 'settings'>): string | undefined {
  // The cast is safe, because the scenario's schema rejects any value that is not a string.
  return settings.findLast(({ path }) => path === PROTOCOL_SETTING_PATH)?.value as
    | string
    | undefined;
}

/**
 * Returns the same run under the protocol in `source`. Await `loadSandbox()` before simulating it.
 */
export function withProtocol(original: Run, source: string): Run {
  const { mode: _, ...run } = original;
  const others = run.settings.filter(({ path }) => path !== PROTOCOL_SETTING_PATH);
  return { ...run, settings: [...others, { path: PROTOCOL_SETTING_PATH, value: source }] };
}

/**
 * Makes every `switchable` service (one whose mode the user may change) run the user-written
 * protocol in `source`. If there is no such service, the first service runs it.
 */
export function applyCustomProtocol(draft: Scenario, source: string | undefined): void {
  if (source === undefined) return;
  const all = Object.values(draft.services);
  const switchable = all.filter((service) => service.switchable);
  for (const service of switchable.length > 0 ? switchable : all.slice(0, 1))
    Object.assign(service, { mode: 'custom', custom: { source } });
}

/**
 * Returns the source code of every user-written protocol in some plain data, such as a run, a link
 * or a task's input.
 */
export function protocolSourcesIn(data: unknown): string[] {
  const sources = new Set<string>();
  // Walk the data without recursion, because a lesson from a link has not been validated yet and
  // may be nested very deeply.
  const objects = new Set<object>([[data]]);
  for (const object of objects) {
    const { path, value, custom } = object as {
      path?: unknown;
      value?: unknown;
      custom?: { source?: unknown };
    };
    const isSetting =
      path === PROTOCOL_SETTING_PATH ||
      (typeof path === 'string' && path.endsWith('.custom.source'));
    const source = isSetting ? value : custom?.source;
    if (typeof source === 'string') sources.add(source);
    for (const part of Object.values(object))
      if (typeof part === 'object' && part) objects.add(part);
  }
  return [...sources];
}
