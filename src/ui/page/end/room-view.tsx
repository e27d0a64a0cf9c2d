/** What a room is shown besides the page: each step of the clicker in a sentence; the way on, and out. */
import { useEffect } from 'react';
import { useShallow } from 'zustand/shallow';
import { useStore } from 'zustand';
import { loadRoom } from '../../../words/load-room.ts';
import type { RoomMessages } from '../../../words/load-room.ts';
import { ToolIcon } from '../../base/icons/icons.tsx';
import { useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import { loadTexts } from '../../base/load-system.ts';
import { loadCatalogues, useTongue } from '../../told/time-kit.ts';
import type { Catalogues } from '../../told/time-kit.ts';
import { goBack, goOn, lead, nextThing, priceOf } from '../../panels/room/lead-on.ts';
import { thingText } from '../../panels/room/next-thing.ts';
import { useSaid } from '../../panels/systems/use-said.ts';
import { useTold } from '../../panels/time/use-told.ts';

export function RoomView() {
  const shell = useShell();
  const words = useWords();
  const says = useLate(loadRoom);
  const catalogues = useLate(loadCatalogues);
  const free = useApp((state) => state.beat === null);
  const { system } = shell;
  useEffect(() => lead.setState({ system }), [system]);
  return (
    <>
      {says && catalogues && <Telling {...{ says, catalogues }} />}
      {says && <Price says={says} />}
      {says && (
        <>
          {/* A thumb has no clicker, and no room for all tools: back, out and on are what it needs. */}
          <button type="button" className="tool room-tool only-phone" onClick={() => goBack(shell)}>
            <ToolIcon kind="undo" />
            <span>{words.buttons.back}</span>
          </button>
          <button
            type="button"
            className="tool room-tool room-leave"
            onClick={() => shell.screen.setState({ room: false })}
          >
            <ToolIcon kind="close" />
            <span>{says.leave}</span>
          </button>
        </>
      )}
      {/* The opening has its own. */}
      {free && says && (
        <button type="button" className="button room-next" onClick={() => goOn(shell)}>
          {words.buttons.next}
        </button>
      )}
    </>
  );
}

/** In the caption's place, where everybody reads. */
function Telling(props: { readonly says: RoomMessages; readonly catalogues: Catalogues }) {
  const { says, catalogues } = props;
  const { screen } = useShell();
  const tongue = useTongue(catalogues);
  const none = { before: says.begins, after: '' };
  const stepped = useTold({ ...tongue, says: { ...tongue.says, none } });
  const led = useLed(says);
  const told = led ?? stepped;
  useEffect(() => {
    // Until the next thing is known nothing is said of there being none.
    screen.setState({ told: told === '' ? null : told });
    return () => screen.setState({ told: null });
  }, [screen, told]);
  return null;
}

/** The one number that a hall takes home, over the map, where the last row reads it; the caption says it aloud. */
function Price({ says }: { readonly says: RoomMessages }) {
  const shown = useStore(lead);
  const price = useApp(useShallow((state) => (shown.offered ? null : priceOf(state, shown))));
  return (
    price && (
      <p className="room-price" aria-hidden="true">
        {says.dailyPrice(price)}
      </p>
    )
  );
}

/** The next thing to show, or what the rules cost without a cut; null: neither is to be said. */
function useLed(says: RoomMessages): string | null {
  const shell = useShell();
  const shown = useStore(lead);
  const screen = useScreen((state) => state);
  const said = useSaid();
  const texts = useLate(loadTexts);
  return useApp(
    useShallow((state) => {
      if (state.beat !== null && state.beat !== 'end') return null;
      if (shown.offered)
        return texts && thingText(shell, says, texts, nextThing(shell, screen, shown));
      if (state.beat !== null || said !== null) return said;
      const price = priceOf(state, shown);
      return price && says.dailyPrice(price);
    }),
  );
}
