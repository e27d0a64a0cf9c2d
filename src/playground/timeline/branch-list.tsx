import { useState } from 'react';
import type { FormEvent } from 'react';
import type { Micros } from '../../engine/internal.ts';
import type { BranchNode } from '../../app/run/branch-tree.ts';
import { useActions, useApp } from '../../ui/kit/context.ts';
import { useTimelineText } from '../../ui/live/time-line/time-kit.ts';
import { branchDisplayNames } from './branch-names.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import type { TimelineScale } from '../../ui/live/time-line/axis/scale.ts';

/**
 * The maximum number of branches that the tree draws, so that it stays readable. The list below the
 * tree shows all branches.
 */
const DRAWN_MAX = 7;
/** Row height in SVG units. A branch's line runs through the middle of its row. */
const ROW = 100;
const NAME_LENGTH = 60;

export function BranchTree({
  branchNodes,
  scale,
}: {
  readonly branchNodes: readonly BranchNode[];
  readonly scale: TimelineScale;
}) {
  const context = useTimelineText();
  const { text } = context;
  const run = useApp((state) => state.run);
  const names = branchDisplayNames(context, run, branchNodes);
  return (
    <section aria-labelledby="time-futures">
      <h3 id="time-futures">{text.branches}</h3>
      {branchNodes.length < 2 && <p className="second">{text.onlyOne}</p>}
      <Tree branchNodes={branchNodes.slice(0, DRAWN_MAX)} scale={scale} />
      {branchNodes.length > DRAWN_MAX && (
        <p className="second">{text.undrawn({ branchCount: branchNodes.length - DRAWN_MAX })}</p>
      )}
      <ol className="plain-list time-futures">
        {branchNodes.map((future, i) => (
          <BranchRow key={future.number} node={future} name={names[i]!} />
        ))}
      </ol>
    </section>
  );
}

function Tree({
  branchNodes,
  scale,
}: {
  readonly branchNodes: readonly BranchNode[];
  readonly scale: TimelineScale;
}) {
  const x = (at: Micros): number => scale.x(at) * 10;
  const y = (row: number): number => (row + 0.5) * ROW;
  const rows = branchNodes.map(({ forkPoint, playedUntil, onScreen, number }, row) => {
    const from = forkPoint ? x(forkPoint.at) : 0;
    return {
      leaves: forkPoint,
      onScreen,
      number,
      from,
      row,
      end: Math.max(x(playedUntil), from + 24),
    };
  });
  return (
    <div
      className="time-tree"
      aria-hidden="true"
      style={{ '--rows': branchNodes.length } as object}
    >
      <svg viewBox={`0 0 1000 ${branchNodes.length * ROW}`} preserveAspectRatio="none">
        {rows
          .map(({ leaves, onScreen, from, end, row }) => (
            <path
              key={row}
              data-on-screen={onScreen ? '' : undefined}
              d={
                leaves
                  ? `M${from} ${y(leaves.row)}V${y(row) - 40}Q${from} ${y(row)} ${from + 14} ${y(row)}H${end}`
                  : `M0 ${y(row)}H${end}`
              }
            />
          ))
          // Reverse the order so that the current branch is drawn last, on top.
          .toReversed()}
      </svg>
      {rows.map(({ end, row, onScreen, number }) => (
        <Badge
          key={row}
          number={number}
          onScreen={onScreen}
          at={{ left: `min(${end / 10}%, 100% - 0.7rem)`, top: `calc(var(--row) * ${row + 0.5})` }}
        />
      ))}
    </div>
  );
}

function Badge(props: {
  readonly number: number;
  readonly onScreen: boolean;
  readonly at?: { readonly left: string; readonly top: string };
}) {
  const { number, onScreen, at } = props;
  return (
    <i
      className="time-badge"
      aria-hidden="true"
      data-on-screen={onScreen ? '' : undefined}
      style={at}
    >
      {number}
    </i>
  );
}

function BranchRow({
  node,
  name: branchName,
}: {
  readonly node: BranchNode;
  readonly name: string;
}) {
  const { text } = useTimelineText();
  const { requestTimeline } = useActions();
  const [naming, setNaming] = useState(false);
  const { number, branchIds, forkPoint, onScreen } = node;
  const branch = branchIds[0] ?? null;
  if (naming) {
    return (
      <li>
        <RenameForm
          name={node.name ?? ''}
          onDone={(given) => {
            if (given !== null) requestTimeline({ kind: 'name', branch, name: given });
            setNaming(false);
          }}
        />
      </li>
    );
  }
  return (
    <li aria-current={onScreen ? 'true' : undefined}>
      <Badge number={number} onScreen={onScreen} />
      <span className="time-name">
        <b>{branchName}</b>
        {forkPoint && (
          <small>
            {forkPoint.at > 0 ? text.leftAt({ forkTime: forkPoint.at }) : text.otherFromStart}
          </small>
        )}
        {onScreen && node.name !== null && <small>{text.onScreen}</small>}
      </span>
      <span className="time-deeds">
        {!onScreen && branch !== null && (
          <BranchButtons node={node} branch={branch} name={branchName} />
        )}
        <LinkButton aria-label={text.renameNamed({ branchName })} onClick={() => setNaming(true)}>
          {text.rename}
        </LinkButton>
      </span>
    </li>
  );
}

function BranchButtons(props: {
  readonly node: BranchNode;
  readonly branch: number;
  readonly name: string;
}) {
  const { node, branch, name: branchName } = props;
  const { text } = useTimelineText();
  const { requestTimeline } = useActions();
  const held = useApp(({ timelineResults }) =>
    node.branchIds.includes(timelineResults?.comparedBranchId ?? -1),
  );
  return (
    <>
      <LinkButton
        aria-label={text.showNamed({ branchName })}
        onClick={() => requestTimeline({ kind: 'open', branch })}
      >
        {text.show}
      </LinkButton>
      <LinkButton
        aria-label={
          held ? text.comparison.endNamed({ branchName }) : text.compareNamed({ branchName })
        }
        onClick={() => requestTimeline({ kind: 'compare', branch: held ? null : branch })}
      >
        {held ? text.comparison.endShort : text.compare}
      </LinkButton>
    </>
  );
}

function RenameForm({
  name,
  onDone,
}: {
  readonly name: string;
  /** Called with the new name, or null if renaming was cancelled. */
  readonly onDone: (name: string | null) => void;
}) {
  const { text: strings } = useTimelineText();
  const [text, setText] = useState(name);
  const keep = (event: FormEvent) => {
    event.preventDefault();
    onDone(text);
  };
  return (
    <form className="time-naming" onSubmit={keep}>
      <input
        // The user just clicked "rename", so moving focus here is expected.
        // oxlint-disable-next-line jsx-a11y/no-autofocus
        autoFocus
        aria-label={strings.nameOf}
        value={text}
        maxLength={NAME_LENGTH}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          onDone(null);
        }}
      />
      <button type="submit" className="button">
        {strings.keep}
      </button>
    </form>
  );
}
