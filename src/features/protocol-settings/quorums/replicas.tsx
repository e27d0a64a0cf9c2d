/** Shows the replicas as small tiles, each marked as in the write quorum, the read quorum, both or neither. */
import type { QuorumReplica } from '../../../engine/index.ts';
import type { TunableMessages } from './text/en.ts';
import { placeName, shortPlaceName } from '../../../i18n/names.ts';
import { useMessages } from '../../../kit/context.ts';
import { useTunableWords } from '../words.ts';

type Cover = keyof TunableMessages['box'];

const coverOf = ({ write, read }: QuorumReplica): Cover =>
  write && read ? 'both' : write ? 'write' : read ? 'read' : 'neither';

/** A square marks the write quorum and a ring the read quorum, matching the message shapes on the map. */
function CoverMark({ cover }: { readonly cover: Cover }) {
  return (
    <svg viewBox="0 0 44 20" className="copy-mark" aria-hidden="true" focusable="false">
      {(cover === 'write' || cover === 'both') && (
        <rect x="4" y="3" width="14" height="14" rx="1.5" fill="currentColor" />
      )}
      {(cover === 'read' || cover === 'both') && (
        <circle cx="33" cy="10" r="6" fill="none" stroke="currentColor" strokeWidth="3.4" />
      )}
      {cover === 'both' && <path d="M18 10h9" stroke="currentColor" strokeWidth="3" />}
      {cover === 'neither' && (
        <path d="M18 10h8" stroke="currentColor" strokeWidth="2.4" strokeLinecap="round" />
      )}
    </svg>
  );
}

export function QuorumReplicaTiles({ replicas }: { readonly replicas: readonly QuorumReplica[] }) {
  const words = useMessages();
  const text = useTunableWords();
  return (
    <>
      <ul className="copies" aria-label={text.boxes} data-many={replicas.length > 5 || undefined}>
        {replicas.map((replica) => {
          const cover = coverOf(replica);
          return (
            <li key={replica.host} className="copy" data-cover={cover}>
              <span className="copy-name">
                <span aria-hidden="true">{shortPlaceName(words, replica.host)}</span>
                <span className="sr-only">
                  {placeName(words, replica.host)}: {text.box[cover]}
                </span>
              </span>
              <span className="copy-flap">
                <CoverMark cover={cover} />
              </span>
            </li>
          );
        })}
      </ul>
      <p className="copy-legend" aria-hidden="true">
        {(['write', 'read', 'both'] as const).map((cover) => (
          <span key={cover} className="copy-key" data-cover={cover}>
            <span className="copy-flap">
              <CoverMark cover={cover} />
            </span>
            {text.legend[cover]}
          </span>
        ))}
      </p>
    </>
  );
}
