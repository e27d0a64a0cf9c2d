/** Share this moment: one link that says how it opens, and what else can be taken along. */
import { useEffect, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { loadShare } from '../../../words/load-share.ts';
import type { ShareMessages } from '../../../words/load-share.ts';
import { Keep } from '../export/keep.tsx';
import { rows } from '../learn/rows.ts';
import { PanelRow } from '../panel-row.tsx';
import { useActions, useApp } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { Engineers } from './share-engineers.tsx';
import { ShareForm } from './share-form.tsx';
import type { Chosen } from './share-form.tsx';
import { ShareEmbed, ShareLink } from './share-link.tsx';
import './share.css';

export function SharePanel() {
  const says = usePanelPart(loadShare);
  const { holdFor } = useActions();
  // What is shared is the moment on screen: it stays there.
  useEffect(() => {
    holdFor(true);
    return () => holdFor(false);
  }, [holdFor]);
  return says && <Share says={says} />;
}

function Share({ says }: { readonly says: ShareMessages }) {
  const actions = useActions();
  // The hash comes a moment after the playhead stands.
  const {
    title: known,
    lock,
    comparing,
  } = useApp(
    useShallow((state) => ({
      title: state.title,
      lock: state.lock,
      comparing: state.travels?.beside != null,
      slice: state.slice,
    })),
  );
  const [chosen, choose] = useState<Chosen>({
    title: known ?? '',
    start: 'here',
    playing: false,
    lock,
    language: false,
    // Else what was only tried goes along, too, and makes the QR code dense.
    branches: comparing,
  });
  const { fragment, leftOut } = actions.link(chosen);
  const tooLarge = fragment === '';
  const title = chosen.title.trim();
  return (
    <Panel title={says.title}>
      {tooLarge ? (
        <p>{says.tooLarge}</p>
      ) : (
        <>
          <ShareLink says={says} fragment={fragment} title={title} />
          <ShareForm says={says} chosen={chosen} onChoose={choose} />
          {leftOut > 0 && <p className="second">{says.leftOut({ n: leftOut })}</p>}
          <ShareEmbed says={says} fragment={fragment} title={title} />
        </>
      )}
      <PanelRow panel="maker" row={rows.maker} />
      <Keep says={says} open={tooLarge} />
      <Engineers says={says} fragment={fragment} />
    </Panel>
  );
}
