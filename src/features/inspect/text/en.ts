import { count, plural } from '../../../i18n/format.ts';

export const en = {
  views: 'Views',
  expand: 'Use the whole screen',
  why: {
    choose: 'Explain another:',
    proof: 'The checker’s proof',
    related: 'A related proof from the checker',
    diagram: 'Show the diagram',
  },
  requests: {
    name: 'Requests',
    filter: 'Show only',
    clear: 'Show all requests',
    none: 'No such requests so far.',
    chart: (p: { startTime: string; endTime: string }) =>
      `Chart: a bar for each request from ${p.startTime} to ${p.endTime}, by client. The list has the same requests.`,
    clients: (p: { clientCount: number }) => `${count(p.clientCount)} clients`,
    columns: {
      time: 'Time',
      client: 'Client',
      request: 'Request',
      answer: 'Answer',
      outcome: 'Outcome',
    },
    hint: 'The larger marks are writes. Select a request to see what happened to it.',
    selected: 'Selected request',
    took: (p: { latency: string }) => `took ${p.latency}`,
    staleness: (p: { age: string; writesBehind: number }) =>
      `The value was ${p.age} out of date, and ${plural(p.writesBehind, 'write')} behind.`,
    latest: 'Go to the latest',
  },
};

export type InspectMessages = typeof en;
