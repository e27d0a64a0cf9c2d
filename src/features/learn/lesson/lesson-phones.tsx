import type { Phone } from '../../../app/state/state.ts';
import { moment } from '../../../i18n/format.ts';
import { useApp, useScreen } from '../../../kit/context.ts';
import { OutcomeMark } from '../../../kit/icons/icons.tsx';
import { shownPhones } from '../../../kit/screen.ts';
import { ClientBadge, usePhone } from '../../../screen/phones/phone-parts.tsx';
import { Phones } from '../../../screen/phones/phones.tsx';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { hasFlows } from '../../../wording/has-flows.ts';
import type { StepProps } from './step.ts';

/** The phones with their buttons where a task allows them. Otherwise only the last answer of each that has asked. */
export function LessonPhones({ textContext, progress, step: { exercise } }: StepProps) {
  const phones = useApp(({ summary }) => summary.phones);
  const screen = useScreen((state) => state);
  const isFlow = useApp(hasFlows);
  const isAllowed = exercise && phones.some(({ client }) => exercise.may?.includes(client) ?? true);
  if (isFlow || (isAllowed && !progress.shownSolution)) return <Phones />;
  return (
    <div className="lesson-phones">
      {shownPhones(screen, phones).map((phone) => (
        <LastAnswer key={phone.client} textContext={textContext} phone={phone} />
      ))}
    </div>
  );
}

function LastAnswer({ textContext, phone }: LessonTextProps & { readonly phone: Phone }) {
  const { name, ticket, label, style } = usePhone(phone);
  const askedAt = phone.lastOperation?.invokedAt ?? 0;
  const age = useApp(({ playhead }) => moment(Math.max(0, playhead - askedAt)));
  return (
    ticket && (
      <section aria-label={label} style={style} data-result={ticket.mark}>
        <ClientBadge client={phone.client} />
        <b>{name}</b>{' '}
        <output>
          <OutcomeMark kind={ticket.mark} /> <b>{ticket.headline}</b> <span>{ticket.detail}</span>
        </output>{' '}
        <small>{textContext.text.lesson.asked({ age })}</small>
      </section>
    )
  );
}
