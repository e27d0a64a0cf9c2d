import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { TimeMessages } from '../../i18n/timeline/en.ts';
import { bandsOf } from '../charts/bands.ts';
import type { Band } from '../charts/bands.ts';
import { useApp } from '../../kit/context.ts';
import type { Scale } from './scale.ts';

export function useBands(): readonly Band[] {
  const [scenario, run, frontier] = useApp(
    useShallow((state) => [state.scenario, state.run, state.frontier]),
  );
  return useMemo(() => bandsOf(scenario, run, frontier), [scenario, run, frontier]);
}

export function Bands({
  bands,
  scale,
  says: text,
}: {
  readonly bands: readonly Band[];
  readonly scale: Scale;
  /** The texts for labelling the timeline's fault intervals. If omitted, they are unlabelled. */
  readonly says?: TimeMessages;
}) {
  return bands.map(({ kind, from, to }) => (
    <span
      key={`${kind}${from}`}
      className="time-band"
      style={{ left: `${scale.x(from)}%`, width: `${scale.x(to) - scale.x(from)}%` }}
    >
      {text && <span>{text.bands[kind]}</span>}
    </span>
  ));
}
