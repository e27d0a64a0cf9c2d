import { count, plural } from '../../../i18n/format.ts';

export const en = {
  views: 'Views',
  expand: 'Use the whole screen',
  why: {
    choose: 'Explain another:',
    related: 'The checker’s proof is about another answer that involves the same write:',
    diagram: 'Show its messages',
  },
  requests: {
    name: 'Requests',
    filter: 'Show only',
    clear: 'Show all requests',
    none: 'No such requests so far.',
    chart: (p: { from: string; to: string }) =>
      `Chart: a bar for each request from ${p.from} to ${p.to}, by client. The list has the same requests.`,
    clients: (p: { n: number }) => `${count(p.n)} clients`,
    columns: {
      time: 'Time',
      client: 'Client',
      request: 'Request',
      answer: 'Answer',
      outcome: 'Outcome',
    },
    hint: 'Tall bars are writes. Select a request to see what happened to it.',
    selected: 'Selected request',
    took: (p: { time: string }) => `took ${p.time}`,
    staleness: (p: { age: string; n: number }) =>
      `The value was ${p.age} out of date, and ${plural(p.n, 'write')} behind.`,
    latest: 'Go to the latest',
  },
};

export type InspectMessages = typeof en;
