/** The phones' buttons, once for all systems. */
import { useApp, useScreen, useShell } from '../../base/context.ts';
import { shownPhones } from '../../base/screen.ts';
import { PhoneActs } from '../phones/phone-acts.tsx';
import { Owner } from '../phones/phone-row.tsx';
import { hasFlows } from '../trail/trail-place.tsx';
import { personInitial, personName } from '../../../words/names.ts';
import type { LaneMessages } from '../../../words/load-lanes.ts';

export function Hands({ says }: { readonly says: LaneMessages }) {
  const { words } = useShell();
  const phones = useApp((state) => state.slice.phones);
  const screen = useScreen((state) => state);
  const isFlow = useApp(hasFlows);
  if (phones.length === 0) return null;
  return (
    <section className="lanes-hands" aria-label={says.hands}>
      <b>{says.hands}</b>
      {shownPhones(screen, phones).map(({ client }, index) => {
        const name = personName(words, client);
        const square = phones.findIndex((phone) => phone.client === client) % 2 === 1;
        return (
          <div key={client}>
            <span className={`badge badge-${square ? 'square' : 'disc'}`} aria-hidden="true">
              {personInitial(words, client)}
            </span>
            {isFlow ? (
              <Owner client={client} name={name} index={index} />
            ) : (
              <span className="only-wide">{name}</span>
            )}
            <PhoneActs client={client} index={index} name={name} />
          </div>
        );
      })}
    </section>
  );
}
