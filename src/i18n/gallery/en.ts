export const en = {
  title: 'Systems',
  lead: (p: { n: number }) => `${p.n} systems, one problem each.`,
  start: 'Start here',
  /** The words in the cards’ pictures. */
  pictures: {
    dadar: 'Dadar',
    borivali: 'Borivali',
    late: 'Late',
    onTime: 'On time',
    cut: 'Cut',
    never: 'never',
    undone: 'undone',
    yourMap: 'your map',
    rider: 'Rider',
    edge: 'Edge',
    region: 'Region',
    cloud: 'Cloud',
    posted: 'Posted',
    gone: 'Gone',
    back: 'Back',
    balance: 'Balance',
    mumbai: 'Mumbai',
    delhi: 'Delhi',
    bengaluru: 'Bengaluru',
    debit: 'Debit',
    pending: 'Pending',
    credit: 'Credit',
    lastOne: 'The last one',
    order: 'Order',
    payment: 'Payment',
    kitchen: 'Kitchen',
    retries: 'Retries',
    bank: 'Bank',
    queue: 'Queue',
    berths: 'Berths',
    capacity: 'Capacity',
    primary: 'Primary',
    standby: 'Standby',
    old: 'Old',
    new: 'New',
  },
  goToTopic: 'Go to a topic',
  topics: {
    partitions: { name: 'CP or AP?', gloss: 'What to give up in a network partition' },
    staleness: { name: 'Stale reads', gloss: 'How old may an answer be?' },
    conflicts: { name: 'Write conflicts', gloss: 'Two people change the same data' },
    transactions: { name: 'Transactions', gloss: 'One order or payment, several services' },
    overload: { name: 'Overload', gloss: 'More requests than the servers can take' },
    operations: { name: 'Operations', gloss: 'Failover, migration and changing the mode' },
  },
  here: 'Open now',
  soFar: 'This run so far',
  episode: 'Often said',
  measured: 'Measured here',
  scripted: 'The wallet, with a scripted partition',
  all: 'All systems',
  /** Built-in scenarios that do not belong to a system. */
  scenarios: {
    mumbai: {
      name: 'Mumbai',
      summary: 'Five data centres, one replica in each. Two phones share a wallet.',
    },
    'mumbai-island-cut': {
      name: 'Mumbai: South Mumbai is cut off',
      summary:
        'Ten customers share five wallets. A network partition cuts South Mumbai off from 10 s to 30 s.',
    },
    india: {
      name: 'India',
      summary:
        'Mumbai, Delhi and Bengaluru with three replicas each. A phone in every city and one in Indore.',
    },
    'india-dc-cut': {
      name: 'India: Delhi is cut off',
      summary:
        'Twelve customers whose wallets are used from every city. A network partition cuts Delhi off from 10 s to 30 s.',
    },
  } as Readonly<Record<string, { readonly name: string; readonly summary: string }>>,
};

export type GalleryMessages = typeof en;
