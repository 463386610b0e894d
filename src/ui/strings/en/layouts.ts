export const layouts = {
  open: 'Open in Layouts',
  presets: {
    'three-zones': 'Three zones',
    'two-cities-2-1': 'Two cities, 2-1',
    'two-cities-2-2-1': 'Two cities, 2-2-1',
    'three-cities': 'Three cities, 2-2-1',
    standby: 'Three zones and a standby',
    'standby-redo': 'A standby with a redo log',
  },
  load: 'Load',
  loads: { txn: 'Transactions', raw: 'Raw writes' },
  marks: { leads: 'where leaders are', follows: 'other replicas', second: 'downstream cluster' },
  city: (name: string) => `City ${name}`,
  change: {
    title: 'Change',
    openRun: (title: string) => `The open run: ${title}`,
    edit: 'Edit in the builder',
    places: 'Cities and round trips…',
    paste: 'Paste a cluster…',
    add: 'Add a column',
    remove: 'Remove this column',
  },
  places: {
    title: 'Where are its zones?',
    intro:
      'A paste does not say how far apart its zones are. Unless you say otherwise, they are all in one city.',
    roundTrip: (a: string, b: string) => `Round trip between ${a} and ${b}, in ms`,
  },
  cannotRun: (why: string) => `This layout cannot be run: ${why}.`,
  ownTimers: (settings: string) => `Its own timers: ${settings}.`,
  dropped: (paths: string) => `Not used here: ${paths}.`,
  progress: (done: number, all: number) => `${done} of ${all} runs`,
  notRun: 'not run yet',
  noAnswer: 'no answer',
  atRest: 'At rest',
  rest: {
    write: 'A write, at rest',
    read: (seconds: number) => `A read: leader · ${seconds}\u00a0s\u00a0stale`,
    cost: 'A write costs',
  },
  from: (city: string) => `from ${city}`,
  copies: 'copies',
  betweenZones: 'across zones',
  betweenCities: 'cities',
  rows: {
    store: 'A store dies',
    zone: 'A zone is lost',
    city: 'A city is lost',
    'cut-zones': 'Two zones are cut apart',
    'cut-cities': 'Two cities are cut apart',
    slow: 'A link is 100 ms slower',
    'pd-leader': 'PD’s leader dies',
    capture: 'A capture dies',
  },
  lacks: (kind: string): string =>
    ({ capture: 'no changefeed', 'cut-cities': 'only one city', 'cut-zones': 'one zone in each city' })[
      kind
    ] ?? 'only one zone',
  seeAll: 'the worst case · see all',
  close: 'each case · close',
  pages: 'Failures',
  previous: 'Previous',
  next: 'Next',
  page: (number: number, of: number) => `${number} of ${of}`,
  cell: {
    violated: 'A check is violated',
    remedies: {
      'start-over': 'Data is lost for good',
      switch: 'A person must switch',
      'rebuild-pd': 'A person must rebuild PD',
      'remove-failed-stores': 'A person must recover',
      'mend-link': 'Stops while it is cut',
      investigate: 'Writes stay stopped',
    },
    without: (time: string) => `${time} without writes`,
    allRegions: 'all Regions',
    someRegions: (count: string, all: number) => `${count} of ${all} Regions`,
    sampledRegions: (count: string, all: number) => `${count} of ${all} sampled Regions`,
    othersGoOn: 'only for leaders across the cut',
    goOn: 'Writes go on',
    slower: 'Writes go on, slower',
    takes: (hasStopped: boolean): string => (hasStopped ? 'then a write takes' : 'a write takes'),
    takesFor: (hasStopped: boolean, time: string) => `${hasStopped ? 'then ' : ''}for ${time}, up to`,
    thenUpTo: (peak: string, later: string) => `${peak}, later ${later}`,
    someUpTo: (median: string, slowest: string) => `${median}, in some Regions ${slowest}`,
    someTake: 'some Regions take',
    asBefore: (hasStopped: boolean): string => (hasStopped ? 'then as fast as before' : 'as fast as before'),
    unanswered: 'no answer in the last 10 s',
    behind: 'the changefeed falls behind',
    peak: (time: string) => `the lag peaks at ${time}`,
    noCopy: 'no other copy exists',
    mayBeLost: 'the last writes may be lost',
    needsLink: 'every write needs this link',
    nothingLost: 'nothing is lost',
    lost: (count: string, time: string) => `${count} writes lost${time === '' ? '' : `, the last ${time}`}`,
  },
  reason: {
    killed: (store: string) => `The run kills ${store}.`,
    stopped: (ids: readonly number[]) =>
      `Of the sampled Regions, ${ids.length === 1 ? `Region ${ids.join()} stays` : `${ids.join(', ')} stay`} stopped.`,
    from: (zone: string) => `The application writes from ${zone}.`,
    leaders: (zones: string, pd: string) =>
      `At the end the Regions are led from ${zones}, and PD from ${pd}.`,
    byItself: 'Nothing is lost, and nobody has to act.',
    remedies: {
      'start-over':
        'Some Regions have no replica left, and there is no downstream cluster to move to. Only a backup would help.',
      switch:
        'The upstream cluster is gone. A person must move the application to the downstream one, which lacks what was still on its way.',
      'rebuild-pd':
        'PD has lost its majority. A person must rebuild it with pd-recover, and then recover any Region that has lost its own.',
      'remove-failed-stores':
        'Some Regions have lost their majority. A person must remove the failed stores, which loses any writes that only they had.',
      'mend-link':
        'All servers are up, so no election is held, but writes need the link: to reach a leader, or with group commit a replica. An application in a third zone still reaches every leader. TiDB’s enable-forwarding, which is off by default, is not modelled.',
      investigate: 'Some Region took no write in the last 20 s. Watch the run to see why.',
    },
    notPlayed: 'That step was not played.',
    played: (command: string, time: string | null) =>
      `The run plays “${command}” at 70 s, and writes ${time === null ? 'do not come back' : `are back ${time} later`}.`,
  },
  seed: (seed: number) => `seed ${seed}`,
  watch: 'Watch',
  noEnd: 'stopped until a person acts',
  sentence: {
    failures: {
      store: 'a dead store',
      zone: 'a lost zone',
      city: 'a lost city',
      'cut-zones': 'a cut between zones',
      'cut-cities': 'a cut between cities',
      slow: 'a slow link',
      'pd-leader': 'the death of PD’s leader',
      capture: 'a dead capture',
    },
    only: (titles: readonly string[], failure: string) =>
      `Only ${titles.join(' and ')} ${titles.length === 1 ? 'gets' : 'get'} over ${failure} without a person.`,
    pays: (own: string, other: string) => `Every write pays for it: ${own}, not ${other}.`,
    copies: (own: string, other: number) => `That takes ${own} copies, not ${other}.`,
    free: 'Writes are no slower for it.',
    differ: (slow: string, slowTitle: string, fast: string, fastTitle: string) =>
      `They need a person for the same failures. A write takes ${slow} with ${slowTitle}, and ${fast} with ${fastTitle}.`,
    same: (time: string) =>
      `They need a person for the same failures, and a write takes about ${time} in each.`,
    alone: (title: string, over: number, all: number) =>
      `${title} gets over ${over} of its ${all} failures without a person.`,
    running: (title: string) => `Running ${title} against every failure…`,
    violated: (title: string) => `A check is violated in ${title}, so its figures cannot be trusted.`,
    noWrites: (title: string) => `${title} answers no write, even at rest.`,
    none: 'None of these layouts can be run.',
  },
  key: 'Each curve is the time of a write in the slowest Region, over 70 s; hatched: some Region takes no writes. Click a cell to watch its runs.',
  modelled: (failures: number, seeds: number, hasOwnTimers: boolean) =>
    `Production timers${hasOwnTimers ? ', except as noted' : ''} · ${failures} failures, ${seeds} seeds each · modelled, not measured`,
  leftOut:
    'Transactions use TiDB’s defaults: pessimistic locks, async commit and one-phase commit. Left out: the time that people take, load balancers, the amount of data, and the load on servers.',
} as const;
