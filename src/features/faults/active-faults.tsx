import { messageText } from '../../wording/message-intervention-text.ts';
import { setIntervention } from '../../app/run/fault-settings.ts';
import type { UntimedIntervention } from '../../app/state/state.ts';
import { fibreName, personName } from '../../i18n/names.ts';
import { capital } from '../../wording/fault-text-context.ts';
import type { FaultPanelContext } from '../../views/faults/use-fault-panel-context.ts';
import { groupHostPairs } from './group-pairs.ts';
import { describeHostPairs } from '../../wording/host-pairs.ts';
import type { DirectedHostPair } from '../../wording/host-pairs.ts';
import { useActions } from '../../kit/context.ts';
import { ToggleButton } from '../../kit/buttons.tsx';

interface ActiveFault {
  readonly key: string;
  readonly what: string;
  /** Label of the button that ends the fault. Empty for timed message loss, which cannot be ended early. */
  readonly how: string;
  readonly end: UntimedIntervention | null;
}

function ofHosts({
  tongue: { says: text, nameOf, scenario },
  hosts,
}: FaultPanelContext): ActiveFault[] {
  return hosts.flatMap(({ host, up, paused, waiting, clockOffset, diskExtra }) => {
    const place = nameOf(host);
    const usual = scenario.hosts.find(({ id }) => id === host)?.clockOffset ?? 0;
    const found: ActiveFault[] = [];
    const add = (what: string, how: string, end: UntimedIntervention): void => {
      found.push({ key: `${end.kind} ${host} ${found.length}`, what, how, end });
    };
    const { now } = text;
    if (!up) add(now.crashed({ place }), text.copy.restart, { kind: 'restart', host });
    if (paused) add(now.paused({ place, waiting }), text.copy.resume, { kind: 'resume', host });
    if (clockOffset !== usual) {
      const end: UntimedIntervention = { kind: 'skew', host, offset: usual };
      add(now.clock({ place, by: clockOffset - usual }), now.right, end);
    }
    if (diskExtra > 0) {
      add(now.disk({ place, by: diskExtra }), now.asUsual, setIntervention('disk', host, 0));
    }
    return found;
  });
}

function ofCables({
  tongue: { says: text, words, scenario },
  slice,
}: FaultPanelContext): ActiveFault[] {
  return scenario.fibres.flatMap(({ id, loss: usual = 0 }) => {
    const cable = capital(fibreName(words, id));
    const { now } = text;
    const fault = slice.faults.fibres[id];
    const found: ActiveFault[] = [];
    const add = (kind: string, what: string, how: string, end: ActiveFault['end']): void => {
      found.push({ key: `${kind} ${id}`, what, how, end });
    };
    if (slice.cuts[id] !== undefined) {
      add('cut', now.cut({ cable }), text.cable.repair, { kind: 'heal', fibres: [id] });
    }
    if (fault && fault.loss !== usual) {
      const what = now.loss({ cable, share: fault.loss });
      add('loss', what, now.asUsual, setIntervention('loss', id, usual));
    }
    if (fault && fault.extra > 0) {
      const what = now.extra({ cable, by: fault.extra });
      add('extra', what, now.asUsual, setIntervention('extra', id, 0));
    }
    if (fault && fault.stormUntil !== null) {
      const what = now.storm({ cable, left: Math.max(0, fault.stormUntil - slice.time) });
      add('storm', what, '', null);
    }
    return found;
  });
}

function ofPairs({
  tongue: { says: text, nameOf },
  slice,
  hosts,
}: FaultPanelContext): ActiveFault[] {
  const ids = hosts.map(({ host }) => host);
  const entries = (
    kind: 'unblock' | 'release',
    pairs: readonly DirectedHostPair[],
  ): ActiveFault[] =>
    groupHostPairs(pairs, ids).map((bundle) => {
      const ways = describeHostPairs(bundle, ids, nameOf);
      return {
        key: `${kind} ${bundle.join(' ')}`,
        what: kind === 'unblock' ? text.now.blocked({ ways }) : text.now.held({ ways }),
        how: kind === 'unblock' ? text.now.open : text.pair.release,
        end: { kind, pairs: bundle.map(([a, b]) => [a, b]) },
      };
    });
  return [...entries('unblock', slice.faults.blocked), ...entries('release', slice.faults.held)];
}

function ofPhones({
  tongue: { says: text, words, scenario, nameOf },
  slice,
}: FaultPanelContext): ActiveFault[] {
  return Object.entries(slice.faults.moved).flatMap(([client, host]) => {
    const home = scenario.clients.find(({ id }) => id === client)?.host;
    if (home === undefined) return [];
    const what = text.now.moved({ who: personName(words, client), place: nameOf(host) });
    return [
      {
        key: `move ${client}`,
        what,
        how: text.now.back,
        end: { kind: 'move', client, host: home },
      },
    ];
  });
}

function ofMessages({ tongue: context, slice }: FaultPanelContext): ActiveFault[] {
  const { message: text } = context.says;
  return Object.entries(slice.faults.messages?.held ?? {}).map(([id, message]) => ({
    key: `message ${id}`,
    what: text.held({ what: messageText(context, message) }),
    how: text.release,
    end: { kind: 'message', deed: 'release', message },
  }));
}

export function ActiveFaults({ breaking }: { readonly breaking: FaultPanelContext }) {
  const { says: text } = breaking.tongue;
  const actions = useActions();
  const broken = [ofHosts, ofCables, ofPairs, ofPhones, ofMessages].flatMap((find) =>
    find(breaking),
  );
  const endFault = (intervention: UntimedIntervention) =>
    intervention.kind === 'heal' ? actions.heal(intervention.fibres) : breaking.act(intervention);
  return (
    <section className="broken-now" aria-label={text.now.title}>
      <h3>{text.now.title}</h3>
      {broken.length === 0 && <p>{text.now.nothing}</p>}
      <ul className="plain-list">
        {broken.map(({ key, what, how, end }) => (
          <li key={key}>
            <span>{what}</span>
            {end && (
              <ToggleButton aria-label={text.now.end({ what, how })} onClick={() => endFault(end)}>
                {how}
              </ToggleButton>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
