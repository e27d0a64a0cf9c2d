/** One of the systems: its rule, its map, what it told each phone, and what it came to. */
import type { ReactNode } from 'react';
import { isTuned, isAsShipped, overridden, ruleNow } from '../../../store/run/main-service.ts';
import type { Phone } from '../../../store/state/state.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { personInitial, personName } from '../../../words/names.ts';
import { Mark, ToolIcon } from '../../base/icons/icons.tsx';
import { LiveMap } from '../map/map-wiring.tsx';
import { askedHost } from '../../told/where.ts';
import { ticketText } from '../../told/phone-text.ts';
import { useMoment } from '../../proof/use-moment.ts';
import { Replaying } from '../../base/replaying.tsx';
import { useActions, useApp, useScreen, useWords } from '../../base/context.ts';
import { useRunName } from '../../base/controls.ts';
import { shownPhones } from '../../base/screen.ts';
import { shownText } from '../../base/shown-text.ts';
import { useLate } from '../../base/late.ts';
import { loadFlowPhone } from '../phones/phone-acts.tsx';
import { hasFlows } from '../trail/trail-place.tsx';
import { Trouble } from '../trouble/trouble.tsx';
import { End } from './end.tsx';
import { RuleChoice } from './rule-choice.tsx';
import { RuleName, modeDetail } from './rule-name.tsx';

interface Place {
  readonly says: LaneMessages;
  readonly index: number;
  readonly of: number;
  /** What this future is called, where hands did not do the same in all. */
  readonly future: ReactNode;
}

export function Lane(place: Place) {
  const { says, index, of } = place;
  const blank = useApp(({ replaying }) => replaying === 'blank');
  const shown = useMoment();
  const broke = useApp(({ trouble }) => index > 0 && trouble !== null);
  return (
    <section
      className="lane"
      aria-label={says.system({ n: index + 1, of })}
      data-blank={blank ? '' : undefined}
    >
      <Head {...place} />
      <div className="map">
        <LiveMap of={says.system({ n: index + 1, of })} />
        {index === 0 && <Trouble />}
        <div className="lane-said">
          {!blank && <Replaying />}
          {/* That of the page's own run stands in the toast's place. */}
          {index > 0 && shown && <shown.MomentPlate {...shown} />}
          {broke && <p className="lane-broke">{says.broke}</p>}
        </div>
      </div>
      <Phones />
      <div className="lane-result only-wide">
        <End says={says} />
      </div>
    </section>
  );
}

function Head({ says, index, of, future }: Place) {
  const words = useWords();
  const actions = useActions();
  const mode = useApp(ruleNow);
  const scenario = useApp((state) => state.scenario);
  const shipped = useApp(({ run }) => isAsShipped(run));
  const overrides = overridden(scenario).length > 0;
  const ownNumbers = isTuned(mode) || overrides;
  const numbers = modeDetail(words, scenario, mode);
  const { name } = useRunName();
  const n = index + 1;
  return (
    <header className="lane-head">
      <div className="lane-rule">
        <span>
          <RuleName />
          {shipped && <small>{says.asShipped}</small>}
          {future !== null && <small>{future}</small>}
        </span>
        <ToolIcon kind="down" />
        <RuleChoice says={says} n={n} />
      </div>
      {ownNumbers && (
        <button
          type="button"
          className="link"
          aria-label={says.numbersOf({ n, numbers })}
          onClick={() => actions.openPanel('tunable')}
        >
          {says.numbers}
        </button>
      )}
      {index > 0 && of > 2 && (
        <button
          type="button"
          className="tool"
          aria-label={says.remove({ n, rule: name, numbers })}
          onClick={actions.giveUp}
        >
          <ToolIcon kind="close" />
        </button>
      )}
      {overrides && <p>{words.tunable.overrides}</p>}
    </header>
  );
}

/** The same phones everywhere; what each was told is this system's doing. */
function Phones() {
  const phones = useApp((state) => state.slice.phones);
  const screen = useScreen((state) => state);
  const order = new Map(phones.map(({ client }, i) => [client, i]));
  return (
    <ul className="lane-phones">
      {shownPhones(screen, phones).map((phone) => (
        <PhoneLine key={phone.client} phone={phone} square={order.get(phone.client)! % 2 === 1} />
      ))}
    </ul>
  );
}

function PhoneLine({ phone, square }: { readonly phone: Phone; readonly square: boolean }) {
  const words = useWords();
  const host = useApp(({ scenario }) => (phone.last ? askedHost(scenario, phone.last) : ''));
  const run = useRunName().name;
  const ticket = phone.last && ticketText(words, phone.last, host, phone.shown);
  const { client, balance, shown } = phone;
  const name = personName(words, client);
  const isFlow = useApp(hasFlows);
  const flow = useLate(isFlow ? loadFlowPhone : null);
  return (
    <li>
      <span className={`badge badge-${square ? 'square' : 'disc'}`} aria-hidden="true">
        {personInitial(words, client)}
      </span>
      <span className="sr-only">{name}</span>
      {isFlow ? (
        flow && <flow.FlowResult client={client} />
      ) : (
        <b>{balance === null ? '—' : shownText(words, shown, balance)}</b>
      )}
      {!isFlow && ticket && (
        <output>
          <span className="sr-only">{`${run}, ${name}: `}</span>
          <Mark kind={ticket.mark} />
          {ticket.head}
        </output>
      )}
    </li>
  );
}
