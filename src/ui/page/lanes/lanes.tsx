/**
 * Several systems side by side in place of the map and its column: each with a map of its own, under
 * one playhead and one hand. On a phone one is in sight, and the others are a swipe away.
 */
import { useRef, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import type { App } from '../../../store/state/app.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { Panels } from '../panels.tsx';
import { Shell, useApp, useShell } from '../../base/context.ts';
import { useChoiceKey, useComparedChoices } from '../../base/controls.ts';
import { End } from './end.tsx';
import { Head } from './head.tsx';
import { Hands } from './hands.tsx';
import { FutureName, differing } from './futures.tsx';
import { Lane } from './lane.tsx';
import { CommonScales } from './scales.tsx';
import { Turns } from './turns.tsx';
import { useBackToOne } from './use-back-to-one.ts';
import './lanes.css';
import './lane-end.css';
import './lanes-narrow.css';
import './lanes-on-their-side.css';
import './lanes-room.css';

export function Lanes({ says }: { readonly says: LaneMessages }) {
  useBackToOne();
  useChoiceKey(useComparedChoices());
  const outer = useShell();
  const { app } = outer;
  const shell = { ...outer, page: app };
  const track = useRef<HTMLDivElement>(null);
  const [inSight, setInSight] = useState(0);
  const [run, lanes, branches] = useApp(
    useShallow((state) => [state.run, state.lanes, state.branches]),
  );
  const runs = [run, ...lanes];
  const differ = differing(runs);
  const apps: readonly App[] = [app, ...app.lanes()];
  const go = (index: number) => {
    const lane = track.current?.children[index];
    lane?.scrollIntoView({ inline: 'start', block: 'nearest' });
  };
  return (
    <CommonScales>
      <section className="lanes" aria-labelledby="lanes-title" data-lanes={apps.length}>
        <Head says={says} differ={differ}>
          <Turns {...{ says, apps, inSight, go }} />
        </Head>
        <div
          className="lanes-track"
          ref={track}
          onScroll={({ currentTarget: { scrollLeft, clientWidth } }) =>
            setInSight(Math.round(scrollLeft / clientWidth))
          }
        >
          {apps.map((each, i) => (
            <Shell key={i} value={{ ...shell, app: each }}>
              <Lane
                says={says}
                index={i}
                of={apps.length}
                future={
                  differ.hands && runs[i] ? (
                    <FutureName {...{ says, branches }} run={runs[i]} onScreen={run} />
                  ) : null
                }
              />
            </Shell>
          ))}
        </div>
        <ul className="lanes-ends only-phone" aria-label={says.ends} data-rows="">
          {apps.map((each, i) => (
            <Shell key={i} value={{ ...shell, app: each }}>
              <li>
                <End says={says} named />
              </li>
            </Shell>
          ))}
        </ul>
        <Hands says={says} />
        {apps.slice(1).map((each, i) => (
          <Shell key={i} value={{ ...shell, app: each, runIndex: i + 2 }}>
            <Panels />
          </Shell>
        ))}
      </section>
    </CommonScales>
  );
}
