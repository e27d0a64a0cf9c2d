export const customProtocolText = {
  state: 'State of the replica',
  timers: 'Pending timers',
  printed: 'Log output, newest first',
  modelCard: {
    reference: 'Your own code, run in a sandbox (QuickJS).',
    simulated: [
      'Every message, timer and reply of the code',
      'Crashes, which clear node.state and the timers',
      'A disk sync before an event’s messages leave',
    ],
    leftOut: ['The time that the code itself takes to run'],
  },
};
