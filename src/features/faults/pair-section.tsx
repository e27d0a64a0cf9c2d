import { useState } from 'react';
import { RadioTiles } from './radio-tiles.tsx';
import { FaultButton } from './replica-section.tsx';
import { ConnectivityGrid } from './connectivity-grid.tsx';
import { LinkStateIcon } from './link-state-icon.tsx';
import type { FaultPanelContext } from '../../views/faults/use-fault-panel-context.ts';
import { bothWays, isPair } from '../../wording/host-pairs.ts';
import type { DirectedHostPair } from '../../wording/host-pairs.ts';
import { Select } from '../../kit/inputs.tsx';

export type PairFaultKind = 'block' | 'hold';

export function PairFaultsSection({ breaking }: { readonly breaking: FaultPanelContext }) {
  const { says: text } = breaking.tongue;
  const [press, setPress] = useState<PairFaultKind>('block');
  return (
    <>
      <p className="second">{text.pair.means}</p>
      <RadioTiles
        legend={text.pair.press}
        options={[
          ['block', text.pair.blocks],
          ['hold', text.pair.holds],
        ]}
        chosen={press}
        onChoose={setPress}
      />
      <p className="second">{press === 'block' ? text.pair.blocksMeans : text.pair.holdsMeans}</p>
      <ConnectivityGrid breaking={breaking} press={press} />
      <ul className="hearing-legend">
        {(['hears', 'blocked', 'held', 'cut', 'still'] as const).map((shown) => (
          <li key={shown}>
            <LinkStateIcon shown={shown} /> {text.pair.legend[shown]}
          </li>
        ))}
      </ul>
      <PairControls breaking={breaking} press={press} />
    </>
  );
}

function PairControls({
  breaking: { tongue: context, hosts, slice, act: intervene },
  press,
}: {
  readonly breaking: FaultPanelContext;
  readonly press: PairFaultKind;
}) {
  const { says: text, nameOf } = context;
  const [chosen, setChosen] = useState<{ from?: string; to?: string }>({});
  const ids = hosts.map(({ host }) => host);
  const from = chosen.from ?? ids[0];
  const to = chosen.to ?? ids.find((id) => id !== from);
  if (from === undefined || to === undefined) return null;
  const { blocked, held } = slice.faults;
  const on = press === 'block' ? blocked : held;
  const is = (pairs: readonly DirectedHostPair[]): boolean =>
    pairs.every(([a, b]) => on.some(isPair(a, b)));
  const both = bothWays(from, to);
  const none = both.every(([a, b]) => !on.some(isPair(a, b)));
  // Sets the pair's sending or receiving host. Picking the host that is already at the other end swaps the two.
  const choose = (end: 'from' | 'to', id: string) => {
    const other = end === 'from' ? to : from;
    const otherHost = other === id ? (end === 'from' ? from : to) : other;
    setChosen(end === 'from' ? { from: id, to: otherHost } : { from: otherHost, to: id });
  };
  const open = press === 'block' ? 'unblock' : 'release';
  return (
    <fieldset className="break-deeds">
      <legend>{text.pair.two}</legend>
      <div className="break-row">
        {(['from', 'to'] as const).map((end) => (
          <label key={end} className="break-select">
            {text.pair[end]}
            <Select
              value={end === 'from' ? from : to}
              options={ids.map((id) => [id, nameOf(id)])}
              onChange={(id) => choose(end, id)}
            />
          </label>
        ))}
      </div>
      <div className="break-row">
        <FaultButton
          label={text.pair[press].one}
          idle={is([[from, to]])}
          onDo={() => intervene({ kind: press, pairs: [[from, to]] })}
        />
        <FaultButton
          label={text.pair[press].both}
          idle={is(both)}
          onDo={() => intervene({ kind: press, pairs: both.map(([a, b]) => [a, b]) })}
        />
        <FaultButton
          label={text.pair[press].end}
          idle={none}
          onDo={() => intervene({ kind: open, pairs: both.map(([a, b]) => [a, b]) })}
        />
      </div>
    </fieldset>
  );
}
