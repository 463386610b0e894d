import type { FormStrings } from '../form-strings.ts';

const region = 'Region';
const store = 'Store';
const process = 'Process';
const zoneLabel = 'Zone';
const key = 'Key';
const keys = 'Keys';
const value = 'Value';
const changefeed = 'Changefeed';
const message = 'Message';
const storageLabel = 'Directory';
const view = 'View';
const reader = 'Reader';
const txn = 'Transaction';
const ioLabel = 'Affected writes';
const ttlLabels = ['Time to live', 'forever'] as const;
const readTargetLabels = ['Send to', 'the leader'] as const;
const startKey = ['From key', 'the start'] as const;
const endKey = ['Up to key', 'the end'] as const;
const rateLimitLabels = ['Rate limit (MiB per second)', 'unlimited'] as const;
const checksum = ['Verify checksums', 'no'] as const;
const stream = ['Streaming cluster', 'all'] as const;
const scale = ['Value scale', 'same as this run'] as const;
const link = { from: 'From', to: 'To', ways: 'Direction' };

export const formEn: FormStrings = {
  kinds: {
    splitRegion: ['Split a Region', { region, key: ['At key', 'its middle'] }],
    mergeRegion: ['Merge Regions', { region, target: ['Into', 'the next Region'] }],
    transferLeader: ['Transfer leader', { region, store: 'To' }],
    addPeer: ['Add a replica', { region, store }],
    removePeer: ['Remove a replica', { region, store }],
    movePeer: ['Move a replica', { region, from: 'From', to: 'To' }],
    removeOperator: ['Cancel a PD operator', { region }],
    labelStore: ['Change a store’s zone label', { store, zone: 'Zone' }],
    placeLeaders: ['Keep leaders in a zone, or out of it', { az: 'Zone', where: 'Leaders' }],
    pdScheduler: [
      'Enable or disable a PD scheduler',
      { name: 'Scheduler', state: 'State' },
      'evict-slow-store slow store balance rule merge checker',
    ],
    pdConfig: ['Change a PD setting', { name: 'Setting', value, scale }],
    deleteStore: ['Scale in a store', { store }, 'take out of service remove delete'],
    cancelDeleteStore: ['Cancel a scale-in', { store }],
    addStore: [
      'Add a store',
      {
        az: zoneLabel,
        addressOf: ['On the host of', 'a new host'],
        labels: ['Labels', 'none, or host=h7'],
        capacityGib: ['Disk size (GiB)', 'unlimited'],
      },
      'scale out',
    ],
    evictLeader: ['Evict leaders', { store, state: ['Eviction', 'on'] }],
    storeConfig: [
      'Change a TiKV setting',
      { name: 'Setting', value, store: [store, 'all stores'], scale },
      'set config online',
    ],
    rollingRestart: [
      'Rolling restart',
      { downUs: ['Downtime per store', 'three Raft ticks'] },
      'upgrade every store',
    ],
    removeFailedStores: ['Remove failed stores', { stores: 'Store IDs' }, 'unsafe recovery'],
    loseDisk: ['Destroy a disk', { store }],
    kill: ['Kill a process', { process }, 'crash'],
    terminate: ['Stop a process gracefully', { process }, 'SIGTERM terminate shut down'],
    restart: ['Restart a process', { process }],
    pause: ['Freeze a process', { process }, 'hang pause'],
    resume: ['Resume a process', { process }],
    killAz: ['Power off a zone', { az: zoneLabel }, 'outage'],
    restartAz: ['Power on a zone', { az: zoneLabel }],
    put: [
      'Write a key',
      { key, value, bytes: ['Pad to (bytes)', 'no padding'], ttl: ttlLabels, store: readTargetLabels },
    ],
    delete: ['Delete a key', { key, store: readTargetLabels }],
    get: ['Read a key', { key, store: readTargetLabels }],
    cas: [
      'Compare and swap',
      { key, expected: ['Expected value', 'no value'], value, store: readTargetLabels },
    ],
    batchPut: ['Write several keys', { pairs: 'Keys and values', ttl: ttlLabels }],
    batchGet: ['Read several keys', { keys }],
    batchDelete: ['Delete several keys', { keys }],
    scan: [
      'Scan a key range',
      {
        from: startKey,
        to: endKey,
        limit: ['Limit', '100'],
        reverse: ['Reverse', 'no'],
        keyOnly: ['Keys only', 'no'],
      },
    ],
    createChangefeed: [
      'Create a changefeed',
      {
        changefeed: 'Name',
        startKey,
        endKey,
        startTs: ['Start at', 'now'],
        sink: ['Sink URI', 'the downstream cluster'],
        targetTs: ['End at', 'never'],
        filter: ['Table filter', 'all tables'],
      },
      'new add replicate',
    ],
    pauseChangefeed: ['Pause a changefeed', { changefeed }],
    resumeChangefeed: [
      'Resume a changefeed',
      { changefeed, overwriteCheckpointTs: ['Resume from', 'its checkpoint'] },
    ],
    removeChangefeed: ['Remove a changefeed', { changefeed }],
    updateChangefeed: [
      'Update a changefeed',
      {
        changefeed,
        sink: ['Sink URI', 'unchanged'],
        targetTs: ['End at', 'unchanged'],
        filter: ['Table filter', 'unchanged'],
        workerCount: ['Sink workers', 'unchanged'],
      },
    ],
    splitSpans: ['Split spans', { changefeed, by: ['Balance by', 'Regions'], key: ['At key', 'automatic'] }],
    moveSpan: ['Move span', { changefeed, key: 'Any key in the span', to: 'To' }, 'table'],
    drainCapture: ['Drain a capture', { process: 'Capture' }],
    addCapture: ['Add capture', { az: zoneLabel }],
    resignOwner: ['Make the owner resign', {}],
    resignPd: ['Make the PD leader resign', {}],
    fault: ['Inject a fault', {}],
    heal: ['Heal a fault', { id: 'Fault' }, 'reconnect, speed up, repair'],
    reroll: ['Try another continuation', { salt: 'Continuation number' }, 'random seed'],
    expectRecovery: ['Require recovery', {}],
    dropMessage: ['Drop a message', { message }],
    delayMessage: ['Delay a message', { message, byUs: 'Delay' }],
    duplicateMessage: ['Deliver a message twice', { message, byUs: ['Delay of the duplicate', '0'] }],
    disaster: ['Lose upstream', {}, 'destroy'],
    recover: [
      'Recover the downstream',
      {
        way: 'Method',
        mode: ['Rollback order', 'each key once'],
        tso: ['Flashback TSO', 'the latest syncpoint'],
        storage: ['Redo log directory', 'the changefeed’s'],
        sink: ['Redo sink URI', 'the changefeed’s'],
      },
      'roll back, roll forward, flashback',
    ],
    redoMeta: ['Read redo log metadata', { storage: storageLabel }],
    switchover: ['Switch over to the downstream', {}],
    backup: [
      'Create a backup',
      {
        storage: storageLabel,
        startKey,
        endKey,
        ratelimit: rateLimitLabels,
        checksum,
        safeInterval: ['Safe interval', '60'],
        gcttl: ['GC TTL', '300'],
      },
    ],
    restore: [
      'Restore a backup',
      { storage: storageLabel, startKey, endKey, ratelimit: rateLimitLabels, checksum },
    ],
    sql: ['Send SQL', { text: 'Statement', stream }, 'query'],
    slowView: ['Slow view', { view, rowUs: 'Time per row', stream }, 'restore speed'],
    failActor: ['Fail view', { view, stream }],
    failUpload: ['Fail the next upload', { process: 'Node' }],
    unregisterNode: ['Unregister a node', { process: 'Node' }],
    failCommit: ['Fail the next streaming commit', { stream }],
    ddl: [
      'Change the schema',
      {
        op: 'Change',
        table: 'Table',
        column: ['Column', 'none'],
        default: ['Default value', 'NULL'],
        to: ['New name', 'none'],
      },
      'table column index',
    ],
    setReads: [
      'Change a reader’s read policy',
      {
        reader,
        replicaRead: ['Replicas', 'unchanged'],
        stalenessUs: ['Staleness', 'unchanged'],
        bounded: ['Bounded staleness', 'unchanged'],
      },
      'stale follower',
    ],
    read: ['Read a record', { reader, key, store: ['Send to', 'set by the read policy'] }],
    continueRun: ['Keep the run going', {}],
    setLoad: ['Set the load', { times: 'Load multiplier' }, 'rate qps tps throughput traffic writes'],
    hotRegion: [
      'Make a Region hot',
      { region, perSecond: 'Writes per second', forUs: 'Duration' },
      'hotspot load traffic',
    ],
    txnBegin: [
      'Begin a transaction',
      { txn: 'Name', mode: ['Mode', 'pessimistic'], process: ['Client', 'client-1'] },
    ],
    txnUpdate: [
      'Update accounts',
      {
        txn,
        account: 'Account',
        rows: ['Rows', '1'],
        rowBytes: ['Row size (bytes)', 'no padding'],
        to: ['Pay to account', 'no transfer'],
        amount: ['Amount', 'no transfer'],
      },
      'transaction transfer pay lock row deadlock',
    ],
    txnCommit: ['Commit a transaction', { txn }],
    txnRollback: ['Roll back a transaction', { txn }],
    'partition-az': ['Isolate a zone', { az: zoneLabel }, 'network partition cut off'],
    'cut-link': ['Create a network partition', { ...link }, 'cut link'],
    'slow-link': ['Slow down a link', { ...link, addUs: 'Extra latency' }, 'network delay latency'],
    'lossy-link': ['Add packet loss on a link', { ...link, lossPpm: 'Loss rate' }, 'network packet loss'],
    'slow-disk': [
      'Slow down a disk',
      { process, addUs: 'Extra time per write', io: ioLabel },
      'delay latency',
    ],
    'stall-disk': ['Stall a disk', { process, io: ioLabel }],
    'clock-skew': [
      'Skew a clock',
      { process: 'Clock of', offsetUs: 'Ahead by (negative: behind)', driftPpm: 'Drift (ppm)' },
      'drift time HLC',
    ],
    'stall-lane': ['Stall a store’s worker', { process: store, lane: 'Worker', region }],
    'lying-disk': ['Make a disk ignore fsync', { process: store }],
    'target-error': [
      'Make the downstream return errors',
      {
        process: 'Downstream',
        error: 'Error',
        on: 'Affected writes',
        percent: 'Error rate (%)',
        aboveBytes: 'Only above (bytes)',
      },
      'sink',
    ],
  },
  choices: {
    on: 'on',
    off: 'off',
    yes: 'yes',
    no: 'no',
    both: 'both ways',
    one: 'one way',
    log: 'the log only',
    all: 'all',
    rows: 'rows',
    'schema-changes': 'schema changes',
    metadata: 'metadata',
    regions: 'Regions',
    'written-keys': 'written keys',
    undo: 'roll back',
    redo: 'roll forward',
    flashback: 'flashback',
    collapse: 'each key once',
    reverse: 'latest transaction first',
    optimistic: 'optimistic',
    pessimistic: 'pessimistic',
    addColumn: 'add a column',
    dropColumn: 'drop a column',
    addIndex: 'add an index',
    createTable: 'create a table',
    dropTable: 'drop a table',
    truncateTable: 'truncate a table',
    renameTable: 'rename a table',
  },
  notes: {
    'clock-skew': 'Timestamps take their physical part from PD’s clock, even with HLC.',
    setLoad: '0 stops the load. Above about 1,000 writes per second, playback is slower than real time.',
    hotRegion: 'A client sends extra writes to a few keys of the Region.',
    storeConfig: 'The change persists across restarts. Stores that are down do not receive it.',
    'storeConfig cdc.incremental-scan-concurrency':
      'As in TiKV, scans that are already waiting keep the old limit. Only later subscriptions get the new one.',
  },
  settings: {
    now: (present) => `Now ${present}`,
    except: (present, stores) => `; ${present} on ${stores.join(', ')}`,
    change: (name) => `Change ${name} …`,
    vary: (name) => `Vary ${name} in Trade-off`,
  },
  submit: 'Apply',
  asText: 'As a command',
  healNow: 'Heal now',
  search: 'Search actions and faults',
  byDefault: (words) => `default: ${words}`,
  noChoice: 'None available',
  expected: {
    range: (min, max) => `Enter a value from ${min} to ${max}.`,
    whole: (min, max) => `Enter a whole number from ${min} to ${max}.`,
    key: (most) => `Enter a key of 1 to ${most} ASCII characters.`,
    text: (most) => `Enter 1 to ${most} characters.`,
    like: (example) => `Enter a value such as ${example}.`,
    seconds: 'Enter a whole number of seconds, 1 or more.',
    choice: 'There is nothing to choose at this point in the run.',
  },
};
