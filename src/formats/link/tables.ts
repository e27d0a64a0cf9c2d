/**
 * The numbers by which share links encode enum values, such as modes and languages. The numbers are
 * fixed here so that the enums, which are defined elsewhere, can be reordered freely. A new enum
 * value causes a compile error here. Give it the next free number, and never change a number that
 * has been released.
 */
import type {
  Language,
  MessageAction,
  MessageClass,
  Mode,
  PaymentTriggerPoint,
  SettableProperty,
  SwitchableMode,
} from '../../engine/internal.ts';

/** Returns an array in which each member is at the index given by its number. */
function table<Member extends string>(numbers: Record<Member, number>): readonly Member[] {
  const members: Member[] = [];
  for (const member of Object.keys(numbers) as Member[]) members[numbers[member]] = member;
  return members;
}

export const LINK_MODES: readonly Mode[] = table<SwitchableMode>({ cp: 0, ap: 1, tunable: 2 });

export const LINK_LANGUAGES = table<Language>({ en: 0, 'hi-Latn': 1, hi: 2 });

export const LINK_SETTABLE_PROPERTIES = table<SettableProperty>({
  loss: 0,
  extra: 1,
  disk: 2,
  rate: 3,
});

export const MESSAGE_ACTIONS = table<MessageAction>({ drop: 0, double: 1, hold: 2, release: 3 });

export const MESSAGE_CLASSES = table<MessageClass>({
  request: 0,
  copy: 1,
  vote: 2,
  answer: 3,
  beat: 4,
  repair: 5,
});

/**
 * The points in a payment's progress (`PaymentTriggerPoint`), in the order of their numbers in a share
 * link.
 */
export const LINK_PAYMENT_STOPS = table<PaymentTriggerPoint>({
  first: 0,
  second: 1,
  committed: 2,
  told: 3,
});
