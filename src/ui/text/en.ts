/**
 * The app's main English messages, which also define the type of the translations. Other catalogues
 * are in the `text/` folders next to the code that shows them.
 */
import type { MessageDetails, OperationId, OperationRecord } from '../../engine/internal.ts';
import type { ValueSubject } from './datatypes/record.ts';
import { en as places } from './page/places/en.ts';
import { en as navigation } from './page/navigation/en.ts';
import { en as opening } from './page/opening/en.ts';
import { en as rule } from './page/mode/en.ts';
import { en as caption } from './page/caption/en.ts';
import { en as answers } from './page/answers/en.ts';
import { en as outcomes } from './page/outcomes/en.ts';
import { en as controls } from './page/controls/en.ts';

export const en = {
  ...places,
  ...navigation,
  ...opening,
  ...rule,
  ...caption,
  ...answers,
  ...outcomes,
  ...controls,
};

/** The type of every language's catalogue, so that a missing key or parameter does not compile. */
export type Messages = typeof en & {
  /** The kind of value that these messages have been reworded for, such as seats. */
  readonly subject?: ValueSubject;
  /**
   * Returns the messages that are worded for the kind of data that `request` accesses. This
   * function exists only if the scenario has several kinds of data.
   */
  readonly about?: (request: Pick<OperationRecord, 'service' | 'op'>) => Messages;
  /**
   * Describes the status of a flow (a payment handled in stages), as its client learned it from the
   * reply or from a later status check. This function exists only for a key that holds flows.
   */
  readonly flowReply?: (
    request: OperationRecord,
    status?: MessageDetails['status'],
  ) => { headline: string; detail: string };
  /**
   * Describes what a call between services asks the called service to do. This function exists only
   * for a key that holds flows.
   */
  readonly flowCall?: (call: OperationId) => string;
};
