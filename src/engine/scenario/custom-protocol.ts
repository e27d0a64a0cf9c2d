/**
 * Handles the run setting `protocol`, which holds the source code of a user-written protocol. The
 * run's `mode` is applied after this setting, and overrides it. So if the user chooses a mode, the
 * run is replayed under a built-in protocol, but the setting still keeps the user's code.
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
 * Makes the switchable services run the user-written protocol. If no service is switchable, the
 * first service runs it.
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
