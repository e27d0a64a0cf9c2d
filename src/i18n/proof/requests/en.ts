/** Who made a write, and when. */
type Write = { who: string; at: string };

export const requests = {
  names: {
    correct: 'No anomaly found',
    staleRead: 'Stale read',
    lostWrite: 'Lost write',
    otherAnomaly: 'Fits no single order',
    unchecked: 'Not checked',
    refused: 'Refused',
    timedOut: 'Timed out',
    notSent: 'Not sent',
    waiting: 'Waiting',
  },
  expected: (p: Write & { value: string }) =>
    `Expected to see ${p.value}, which ${p.who} wrote at ${p.at}.`,
  expectedWrite: (p: Write) => `Expected to see what ${p.who} wrote at ${p.at}.`,
  conflicts: (p: Write & { value: string }) =>
    `Conflicts with the ${p.value} that ${p.who} wrote at ${p.at}: one copy would not show both.`,
  sameValue: 'Two writes started from the same value.',
  neverWritten: 'A value was read that no successful write had made.',
  lost: 'It was confirmed, so it should have been kept.',
  replaced: (p: Write) => `${p.who}’s write at ${p.at} replaced it without having seen it.`,
  overwritten: (p: Write) =>
    `Overwritten by ${p.who}’s concurrent write at ${p.at}, as one copy could have done too.`,
  down: 'The client’s replica was down.',
  notSent: 'It was due while the client was still waiting for an earlier answer.',
  queued: 'Still in the waiting room.',
};
