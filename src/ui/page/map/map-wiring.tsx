/** Joins the map to the application: model and words in, strokes and taps out as actions. */
import { useCallback, useEffect, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Scenario } from '../../../engine/index.ts';
import type { State } from '../../../store/state/state.ts';
import type { MapModel, StrokePreview } from '../../../view/map-model.ts';
import type { Messages } from '../../../words/en.ts';
import { fibreName, groupName } from '../../../words/names.ts';
import { MapStage } from '../../map/map-stage.tsx';
import type { BubblePart } from '../../map/map-plates.tsx';
import { useMoment } from '../../proof/use-moment.ts';
import { useApp, useScreen, useShell } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import { useDiffering } from '../../panels/time/use-differing.ts';
import { createFrameSource } from './frame-source.ts';
import { keepInSight } from './keep-in-sight.ts';
import { mapModel, previewGroups } from './map-model.ts';
import { LegendButton, SignsNote } from './map-notes.tsx';
import { steadySlice } from './steady-slice.ts';
import { useMeasures } from './use-measures.ts';
import { tapsOn } from './taps.ts';
import { useTethers } from './use-tethers.ts';
import { useAtlas } from '../../map/use-atlas.ts';
import { useHandLayers } from './use-hand-layers.ts';
import type { HandLayers } from './use-hand-layers.ts';
import { useFlowWords } from '../../told/use-flows.ts';
import { useReplicas } from '../../told/use-replicas.ts';

const loadLook = async () => (await import('../../map/look-here.tsx')).lookAt;

const loadTraffic = () => import('./traffic.tsx');

const loadServiceSigns = () => import('./service-signs.ts');

const hasTraffic = ({ scenario, slice }: State): boolean =>
  (slice.flows ?? slice.contributions) !== undefined ||
  scenario.clients.some(({ workload }) => workload) ||
  slice.meters.queues.some((length) => length > 1);

const WIDE_STAGE = { width: 704, height: 624 };

/** What the map is drawn from: it changes far less often than the store. */
function useMapState() {
  const steady = useMemo(() => steadySlice(), []);
  const betSettled = useScreen((all) => all.betSettled);
  return useApp(
    useShallow((all) => ({
      scenario: all.scenario,
      slice: steady(all.slice),
      beat: all.beat,
      asked: all.asked,
      facts: all.facts,
      notice: all.notice,
      mode: all.mode,
      rewinding: all.rewinding,
      replaying: all.replaying,
      reducedMotion: all.reducedMotion,
      theme: all.theme,
      panel: all.panel,
      betting: all.lesson !== null && !betSettled,
    })),
  );
}

/** `of`: whose map it is, where there are several. */
export function LiveMap({ of }: { readonly of?: string }) {
  const { app, words, screen } = useShell();
  const { actions } = app;
  const place = useRef<HTMLDivElement>(null);
  const state = useMapState();
  const view = useScreen((all) => all.view);
  const room = useScreen((all) => all.room);
  useEffect(() => keepInSight(app, screen), [app, screen]);
  const replicas = useReplicas(app);
  const { phone, tethers, reserved } = useMeasures(place, state.beat);
  const tied = useTethers(place, tethers);
  const traffic = useLate(useApp(hasTraffic) ? loadTraffic : null);
  const atlas = useAtlas(state.scenario);
  const hold = (drawing: boolean): void => {
    screen.setState({ drawing });
    actions.holdFor(drawing);
  };
  const { hands, want } = useHandLayers(state, replicas, hold, of !== undefined);
  const shown = useMoment();
  const differing = useDiffering();
  const look = useScreen((all) => all.look);
  const lookAt = useLate(look === null ? null : loadLook);
  const speech = useFlowWords();
  const byKind = useLate(speech ? loadServiceSigns : null);
  const model = useMemo(() => {
    const short = phone || room;
    if (!speech || !byKind) return mapModel(words, state, replicas, short, atlas);
    const usual = mapModel(words, state, replicas, short, atlas, (sign) =>
      byKind.serviceSign(speech, state.slice, sign, short),
    );
    return { ...usual, chips: byKind.serviceChips(speech, usual.chips) };
  }, [words, state, replicas, phone, room, atlas, speech, byKind]);
  const frameSource = useMemo(() => createFrameSource(app, words, speech), [app, words, speech]);
  const groupsOf = useCallback(
    (cut: readonly string[]) => previewGroups(state.scenario, cut),
    [state.scenario],
  );
  const label = atlas.projection === 'conic' ? words.app.mapOfIndia : words.app.mapOf;
  return (
    <div className="map-place" ref={place} data-short={phone || undefined}>
      <MapStage
        model={hands ? ailing(model, hands, state.scenario.fibres) : model}
        atlas={atlas}
        label={of === undefined ? label : `${of}: ${label}`}
        initialSize={WIDE_STAGE}
        view={view}
        room={room && of !== undefined ? 'part' : room}
        onView={(next) => screen.setState({ view: next })}
        wholeMap={words.map.wholeMap}
        seaName={words.map.sea}
        // A room is shown the light one.
        theme={`${state.theme} ${room}`}
        reducedMotion={state.reducedMotion}
        canDraw={(state.beat === null || state.asked === 'cut') && !state.rewinding}
        ghost={state.asked === 'cut'}
        frameSource={frameSource}
        tetherTo={tied}
        Traffic={traffic?.Traffic}
        reserved={reserved}
        groupsOf={groupsOf}
        bubble={(preview) => bubbleText(words, preview, state.scenario.cuts)}
        onStrokeStart={() => hold(true)}
        onStrokeCancel={() => hold(false)}
        onStrokeEnd={(fibres, where) => {
          hold(false);
          actions.cut(fibres, where);
        }}
        layers={hands ?? undefined}
        lit={
          shown?.litBy(shown, app.frame) ??
          differing ??
          (look === null ? undefined : lookAt?.(look))
        }
        {...tapsOn({ app, screen, words, state, hands, want })}
      />
      {state.beat === null && <SignsNote short={phone || room} />}
      {state.beat === null && <LegendButton />}
    </div>
  );
}

/** The model with what hands did to it, in labels and in the look of cables. */
function ailing(model: MapModel, hands: HandLayers, fibres: Scenario['fibres']): MapModel {
  const said = (label: string, ails: string): string => (ails === '' ? label : `${label}, ${ails}`);
  return {
    ...model,
    signs: model.signs.map((sign) => ({
      ...sign,
      label: said(sign.label, hands.ofSign(sign.host)),
    })),
    cables: model.cables.map((cable) => {
      const fibre = fibres.find(({ id }) => id === cable.fibre);
      return {
        ...cable,
        label: said(cable.label, hands.ofCable(cable.fibre)),
        ...(fibre && { strain: hands.strainOf(fibre) }),
      };
    }),
  };
}

/** "South 2 | North 3", or what still joins them. */
function bubbleText(
  words: Messages,
  { fibres, groups }: StrokePreview,
  cuts: readonly { readonly fibres: readonly string[] }[],
): readonly BubblePart[] | null {
  if (groups.length > 1) {
    return groups.map(({ name, hosts, pattern }) => ({
      text: words.map.groupCount({ name: groupName(words, name), count: hosts.length }),
      pattern,
    }));
  }
  if (fibres.length === 0) return null;
  const cables = fibres.length;
  const nearly = cuts
    .map((cut) => cut.fibres.filter((fibre) => !fibres.includes(fibre)))
    .find((left) => left.length === 1);
  const by = nearly?.[0];
  return [
    {
      text:
        by === undefined
          ? words.map.stillJoinedPlain({ cables })
          : words.map.stillJoined({ cables, by: words.theFibre({ fibre: fibreName(words, by) }) }),
    },
  ];
}
