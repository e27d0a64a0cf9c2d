import { ms } from '../../scenario/common.ts';
import { step } from '../story.ts';
import type { Action, SystemStory, Try } from '../story.ts';
import { CUT, HANDOVER, HEAL, SKEW, STORM, TRACK, sendsEvery } from './scenario.ts';

const strategy = (name: string): Action => ({ kind: 'strategy', name });
const FAST: Action = { kind: 'speed', factor: 3 };
// Cut the links off-centre, or the cut's label on the map would cover the delivery rider's marker.
const cut: Action = { kind: 'cut', fibres: CUT.fibres, where: [750, 300] };
const stormy = STORM.fibres.filter((id) => id !== 'western-line');

/** Builds a demo in which a partition separates a delivery rider from his customer. `first` lists the setup actions. */
const partition = (id: string, first: Action[]): Try => ({
  id,
  from: ms(6000),
  steps: [
    ...[...first, FAST].map((action) => step(0, action)),
    step(6000, cut, `try.${id}.1`),
    step(20_000, null, `try.${id}.2`),
    step(32_000),
  ],
});

/** Builds a demo of clock skew during a partition, with the same faults as the `partition` variant. */
function skewedClock(id: string, first: Action[]): Try {
  const from = CUT.at - ms(4000);
  const after = ({ at }: { readonly at: number }): number => (at - from) / 1000;
  return {
    id,
    from,
    steps: [
      ...[...first, FAST].map((action) => step(0, action)),
      step(after(CUT), cut),
      step(after(SKEW), { kind: 'skew', host: SKEW.host, offset: SKEW.offset }, 'say.skew'),
      step(after(HANDOVER) + 9000, null, 'say.handover'),
      step(after(HEAL), { kind: 'heal', fibres: HEAL.fibres }),
      step(after(HEAL) + 5000, null, `try.${id}.1`),
      step(after(HEAL) + 10_000),
    ],
  };
}

export const STORY: SystemStory = {
  tries: [
    partition('stale', []),
    partition('refuse', [strategy('majority')]),
    skewedClock('clock', []),
    {
      ...skewedClock('sequence', [strategy('sequence')]),
      endings: [{ if: [['back', 'is', 0]], say: 'end.never-back' }],
    },
    {
      id: 'rain',
      from: ms(20_000),
      steps: [
        step(0, { kind: 'settings', settings: sendsEvery(TRACK.client, 20) }),
        step(0, FAST),
        step(1000, { kind: 'storm', fibres: stormy, duration: STORM.duration }),
        step(15_000, null, 'try.rain.1'),
        step(36_000),
      ],
    },
  ],
  endings: [
    { if: [['back', '>=', 1]], say: 'end.back' },
    { if: [['refused', '>=', 1]], say: 'end.refused' },
    { if: [['worst', '>=', 0]], say: 'end.answered' },
    { say: 'end.no-reads' },
  ],
};
