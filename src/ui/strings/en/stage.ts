import { brief, count as grouped, tenths } from '../format.ts';

const FRACTIONS: Readonly<Record<number, string>> = { 2: '½', 4: '¼' };
const MESSAGES: Readonly<Record<string, string>> = {
  'append reply': 'reply',
  vote: 'vote request',
  'vote reply': 'vote',
  'heartbeat reply': 'reply',
  MsgTransferLeader: 'take over?',
};

/** The labels and controls of the story view. */
export const stage = {
  screen: 'Story',
  fullScreen: 'Full screen',
  captions: 'Captions',
  caption: (index: number, words: string) => `Caption ${index}: ${words}`,
  map: (title: string) => `Stores and Regions of ${title}`,
  rate: (perSecond: number) => `${perSecond}/s`,
  reconnect: (zone: string) => `Reconnect ${zone}`,
  mend: (verb: string, name: string) => `${verb} ${name}`,
  messageName: (label: string) => MESSAGES[label] ?? label,
  stage: {
    faults: (faults: number) => (faults === 1 ? '1 fault' : `${faults} faults`),
    shows: 'What the stage shows',
    picture: 'Picture',
    board: 'Board',
    plain: 'Stage',
    reads: 'Reads',
    writes: 'Writes',
    tide: 'Tide',
    detail: (term: number, commit: number) => `t${term} #${commit}`,
    client: 'Client',
    inZone: (zone: string) => `in ${zone}`,
    write: (op: string, key: string, ts: string) =>
      key === '' ? `${op} ${ts}` : `${op} “${key}”${ts === '' ? '' : ` at ts ${ts}`}`,
    wait: (count: number, isBrief: boolean, isSample: boolean) => {
      const [writes, wait] = count === 1 ? [' write', 'waits'] : [' writes', 'wait'];
      return `${count}${isSample ? '+' : ''}${isBrief ? '' : writes} ${wait}`;
    },
    pdDoes: 'timestamps, routes',
    regions: 'Regions',
    keys: (regions: number) => (regions > 12 ? `${grouped(regions)} Regions, by key` : 'Keys, in order'),
    regionName: (id: number, from: string, to: string) => `Region ${id}, keys from ${from} to ${to}`,
    newRegion: (id: number) => `${id}, new`,
    stores: (count: number, down: number, isBrief: boolean) =>
      isBrief ? `× ${count}` : `${count} stores${down === 0 ? '' : `, ${down} down`}`,
    timestampHint: 'timestamp: physical · logical',
    hlcHint: 'HLC: physical · logical',
    leader: 'leader',
    follower: 'follower',
    learner: 'learner',
    candidate: 'candidate',
    noLeader: 'no leader',
    staleLeader: 'stale leader',
    newLeader: 'new leader',
    ledBefore: 'led before',
    health: { down: 'down', paused: 'paused' },
    gone: '✕ gone',
    restart: 'restart',
    resume: 'resume',
    cutOff: 'cut off',
    away: (roundTrip: string) => `A round trip from the clients takes ${roundTrip}.`,
    reconnect: 'cut off · reconnect',
    resolvedTs: 'Resolved ts',
    resolvedMeans: 'the tide: final below it',
    checkpoint: 'Checkpoint',
    checkpointMeans: 'all copied below it',
    sinks: 'Each dot is a write. It sinks as it ages.',
    hereNow: 'it is here now',
    stuck: (us: number) => `stuck, ${tenths(us)} old`,
    lagReached: (us: number) => `the lag reached ${tenths(us)}`,
    owner: 'owner',
    range: (from: string, to: string) => {
      if (from === '−∞') return to === '+∞' ? 'all keys' : `up to ${to}`;
      return to === '+∞' ? `from ${from}` : `${from} to ${to}`;
    },
    span: {
      copies: (range: string) => `copies ${range}`,
      waits: (range: string) => `waiting: ${range}`,
      prepares: (range: string) => `scans ${range}`,
      stops: (range: string) => `stops ${range}`,
      tookOver: (range: string) => `took over ${range}`,
      had: (range: string) => `had ${range}`,
      down: (range: string) => `✕ ${range}`,
    },
    changefeeds: 'Changefeeds',
    secondCluster: 'Downstream',
    firstCluster: 'Upstream',
    behind: (us: number) => `${tenths(us)} behind`,
    rawKvAdds: (cachedUs: number, safeUs: number) =>
      `: RawKV adds ${tenths(cachedUs)} of cached timestamps and a safe interval of ${tenths(safeUs)}`,
    behindMeans: ': it has every write up to the checkpoint',
    because: (cause: string) => `, because ${cause}`,
    starting: 'starting',
    startingMeans: ': the changefeed has no checkpoint yet',
    finished: 'finished',
    noChangefeed: 'no changefeed',
    lost: (us: number) => `${brief(us)} lost`,
    lostMeans: (lost: number, torn: number) =>
      `: ${lost} transaction${lost === 1 ? '' : 's'} missing${torn === 0 ? '' : `, ${torn} incomplete`}`,
  },
  chart: {
    dots: 'dot: a write',
    dashed: (what: string) => `dashed: ${what}`,
    latency: 'Write latency',
    latencyKey: 'dot: a write · line: the slowest',
    lag: 'Replication lag',
    median: 'median',
    rising: 'and rising',
    behind: 'behind',
    lost: 'lost',
    now: 'now',
    noWrites: 'no writes',
    thisWrite: (us: number) => `this write: ${brief(us)}`,
    /** The first words of an action are enough beside its line. */
    mark: (opening: string, count: number) =>
      count > 1 ? `${count} actions` : opening.replace(/( in two| of Region .*)?\.$/, ''),
    ghost: (isMine: boolean, clicks: number, isDeath: boolean) => {
      if (isMine) return `without your ${clicks === 1 ? 'click' : `${clicks} clicks`}`;
      return isDeath ? 'without the crash' : 'without it';
    },
    timeline: 'Timeline',
    described: (moment: string, medianUs: number | null) =>
      medianUs === null ? moment : `${moment}; median write latency ${brief(medianUs)}`,
  },
  table: {
    first: (us: number) => `In the first ${tenths(us)}`,
    heads: (isMine: boolean, clicks: number) =>
      isMine ? `Since your ${clicks === 1 ? 'click' : `${clicks} clicks`}` : 'Since it happened',
    with: 'with',
    without: 'without',
    mean: 'Mean write',
    slowest: 'Slowest write',
    waited: 'Writes that waited',
    retried: 'Writes retried',
    worstLag: 'Worst lag',
    none: 'none',
  },
  legend: {
    title: 'Raft messages',
    append: 'append',
    ack: 'reply',
    vote: 'vote request',
    heartbeat: 'heartbeat',
  },
  clocks: {
    title: 'Timestamps',
    names: { 'batch-tso': 'Timestamps from PD', hlc: 'HLC: hybrid logical clocks' },
    short: { 'batch-tso': 'ts from PD', hlc: 'HLC' },
    differs: {
      'batch-tso': 'Stores fetch timestamps from PD in batches. A new leader waits for a fresh batch.',
      hlc: 'Each store counts on its own clock. A new leader moves it past the Region’s last write.',
    },
  },
  verbs: {
    title: 'Actions',
    names: {
      split: 'Split',
      merge: 'Merge',
      move: 'Move leader',
      kill: 'Kill capture',
      cut: 'Cut off',
      reconnect: 'Reconnect',
    },
    target: {
      split: (id: number) => `Region ${id}`,
      merge: (id: number, into: number) => `${id} into ${into}`,
      move: (id: number, store: number) => `${id} to store ${store}`,
      kill: (process: string) =>
        process.replace(/^capture-([a-z])$/, (_, letter: string) => letter.toUpperCase()),
    },
    why: {
      ended: 'run has ended',
      backAt: (us: number) => `at ${tenths(us)}`,
      noRegion: 'no Region',
      noLeader: (id: number) => `${id} has no leader`,
      noPd: 'PD has no leader',
      unheard: (id: number) => `PD waits for ${id}`,
      busy: (id: number) => `${id} is busy`,
      tooFewKeys: (id: number) => `too few keys in ${id}`,
      noNeighbour: 'no neighbour',
      oneReplica: 'only one replica',
      noFollower: 'no follower is up',
      noCapture: 'none here',
      allDown: 'all are down',
    },
    wentBack: {
      disaster: (us: number) =>
        `The cluster was lost, so the run went back to ${tenths(us)}, before the disaster.`,
      violation: (us: number) => `A violation had stopped the run, so it went back to ${tenths(us)}.`,
      limit: (us: number) => `The run had reached its limit, so it went back to ${tenths(us)}.`,
    },
    cannot: (verb: string, why: string) => `${verb} is not possible now: ${why}.`,
    more: 'More',
    everything: 'All actions…',
  },
  transport: {
    speed: 'Speed',
    at: (rate: number) => {
      if (rate >= 1) return rate === 1 ? 'real time' : `${Math.round(rate * 10) / 10}× speed`;
      const parts = Number((1 / rate).toPrecision(2));
      return `${FRACTIONS[parts] ?? `1/${parts}`} speed`;
    },
    skip: 'Skip',
    next: 'Next',
    undo: 'Undo',
    replay: 'Replay',
    keepRunning: 'Keep running',
    compareWays: 'Compare recovery methods',
  },
} as const;
