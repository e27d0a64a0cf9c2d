import type { Notice } from '../../app/state/state.ts';
import { interventionNoticeText as noticeOfDeed } from '../wording/intervention-text.ts';
import { messageText } from '../wording/message-intervention-text.ts';
import type { FaultTextContext } from '../wording/fault-text-context.ts';

/**
 * Returns the notice for an intervention that targets a message that is never sent, e.g. after a
 * change of mode.
 */
export const noSuchMessageNotice = (intervention: NonNullable<Notice['intervention']>): Notice => ({
  key: 'handNothing',
  parameters: { inVain: 1 },
  intervention,
});

export function faultNoticeText(context: FaultTextContext, notice: Notice): string | null {
  const { intervention, parameters } = notice;
  return intervention?.kind === 'message' && parameters['inVain'] === 1
    ? context.text.message.inVain({ messageName: messageText(context, intervention.message) })
    : noticeOfDeed(context, notice);
}
