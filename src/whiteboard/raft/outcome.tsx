/**
 * Describes Raft's elections on the whiteboard: who is the leader, who could win an election, and
 * who would vote for a given server.
 */
import { announcementProps } from '../../ui/kit/announced.ts';
import { Button, QuietButton } from '../../ui/kit/buttons.tsx';
import { useMessages } from '../../ui/kit/context.ts';
import { list } from '../../ui/text/format.ts';
import { useBoard, useBoardState } from '../context.ts';
import type { BoardContext } from '../context.ts';
import type { VoteResponse } from '../model/raft/election.ts';
import type { RaftServer } from '../model/raft/logs.ts';
import type { BoardView } from '../model/viewer.ts';
import type { BoardMessages } from '../text/en.ts';
import { BoardVerdictsPanel } from '../verdicts.tsx';

const isAboutElection = ({ servers, settings, actions }: BoardView): boolean =>
  servers.length > 0 &&
  (settings.logs.length > 0 ||
    actions.some((action) => action.kind === 'timeout' && action.timer === 'election'));

/**
 * Returns whether an election is in progress. Votes and vote requests can remain in flight after
 * their election has ended. Such a message therefore counts only if the server that asked for the
 * vote is still a candidate.
 */
const isElectionRunning = ({ servers, offers }: BoardView): boolean =>
  offers.messages.some(({ purpose, from, to, blockedBy }) => {
    const candidate = purpose === 'vote' ? to : from;
    const stands = servers.some(({ id, role }) => id === candidate && role === 'candidate');
    return purpose.includes('vote') && stands && !blockedBy;
  });

const lastTermOf = ({ log }: RaftServer): number => log.at(-1)?.term ?? 0;

const namesOf = ({ nameOf, text }: BoardContext, servers: readonly RaftServer[]): string =>
  list(
    servers.map(({ id }) => nameOf(id)),
    text.and,
  );

type Reason = keyof BoardMessages['raft']['reasons'];

/**
 * Returns the explanation to show for a vote that the protocol has already decided. Raft compares
 * two logs by their last terms, and then by their lengths. This function works out which comparison
 * was decisive.
 */
function reasonFor(vote: VoteResponse, voter: RaftServer, candidate: RaftServer): Reason {
  const hasSameTerm = lastTermOf(voter) === lastTermOf(candidate);
  if (vote === 'granted') return hasSameTerm ? 'notLonger' : 'olderTerm';
  if (vote === 'log-behind') return hasSameTerm ? 'longer' : 'newerTerm';
  return vote;
}

function Reasons({ server }: { readonly server: RaftServer }) {
  const context = useBoard();
  const { view, text } = context;
  const { term, votes } = server.election!;
  const numbers = { term, lastTerm: lastTermOf(server), length: server.log.length };
  return (
    <ul>
      {Object.entries(text.raft.reasons).map(([reason, sentence]) => {
        const voters = view.servers.filter(
          (voter, at) => voter !== server && reasonFor(votes[at]!, voter, server) === reason,
        );
        return (
          voters.length > 0 && (
            <li key={reason}>
              <b>{namesOf(context, voters)}:</b> {sentence(numbers)}
            </li>
          )
        );
      })}
    </ul>
  );
}

function votesText({ view, text, nameOf }: BoardContext, { id, role, election }: RaftServer) {
  const name = nameOf(id);
  if (!election)
    return { headline: text.raft[role === 'leader' ? 'leadsAlready' : 'cannotStand']({ name }) };
  const { term, wins } = election;
  const count = election.votes.filter((vote) => vote === 'granted').length;
  const total = view.servers.length;
  const majority = Math.floor(total / 2) + 1;
  const tally = text.raft.tally({ count, total, majority });
  if (wins) return { tone: 'ok', headline: `✓ ${text.raft.wins({ name, term })}`, detail: tally };
  const detail = count < majority ? tally : `${tally} ${text.raft.deposed}`;
  return { tone: 'bad', headline: `✕ ${text.raft.loses({ name, term })}`, detail };
}

export function ElectionVotes({ candidate }: { readonly candidate: string }) {
  const context = useBoard();
  const { board, view, text, nameOf } = context;
  const { buttons } = useMessages();
  const server = view.servers.find(({ id }) => id === candidate)!;
  const { tone, headline, detail } = votesText(context, server);
  const timeOut = (): void => board.act({ kind: 'timeout', host: candidate, timer: 'election' });
  return (
    <section className="board-votes" aria-label={text.raft.whoVotes({ name: nameOf(candidate) })}>
      <div {...announcementProps({ order: 'caption' })}>
        <p>
          <b data-tone={tone}>{headline}</b> {detail}
        </p>
        {server.election && <Reasons server={server} />}
      </div>
      <div data-slide="omit">
        {server.election && !view.offers.isFull && (
          <Button onClick={timeOut}>{text.raft.timeOut({ name: nameOf(candidate) })}</Button>
        )}
        <QuietButton onClick={() => board.store.setState({ candidate: null })}>
          {buttons.close}
        </QuietButton>
      </div>
    </section>
  );
}

function Leadership() {
  const context = useBoard();
  const { view, text, nameOf } = context;
  const leaders = view.servers
    .filter(({ role }) => role === 'leader')
    .map(({ id, term }) => text.raft.leads({ name: nameOf(id), term: term! }));
  const winners = view.servers.filter(({ election }) => election?.wins);
  const couldWin =
    winners.length > 0
      ? text.raft.couldWin({ names: namesOf(context, winners) })
      : text.raft.noWinner;
  return (
    <div className="board-verdicts">
      <section aria-label={text.raft.election}>
        <h3>{text.raft.election}</h3>
        <p {...announcementProps({ order: 'caption' })}>
          <b>{leaders.length > 0 ? leaders.join(', ') : text.raft.noLeader}</b>{' '}
          <span>
            {leaders.length === 0 && (isElectionRunning(view) ? text.raft.running : couldWin)}
          </span>
        </p>
      </section>
    </div>
  );
}

/**
 * Shows the board's verdicts, or the votes for the selected candidate. If the board is about an
 * election and has no requests to check, it shows the state of the election instead of the
 * verdicts.
 */
export function BoardOutcome() {
  const { view, isCompact } = useBoard();
  const candidate = useBoardState((state) => state.candidate);
  const hidesResults = useBoardState((state) => state.hidesResults);
  if (candidate && !isCompact) return <ElectionVotes candidate={candidate} />;
  const isElection = view.verdicts.requests.length === 0 && isAboutElection(view);
  return isElection && !hidesResults ? <Leadership /> : <BoardVerdictsPanel />;
}
