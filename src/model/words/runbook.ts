/** The English strings of a runbook: its headings, and the notes between its commands. */
export const runbookWordsEn = {
  headings: { steps: 'Apply:', check: 'Verify:', undo: 'Roll back:' },
  systems: {
    tidb: (hasCdc: boolean): string =>
      `For TiDB 8.5 deployed with TiUP 1.17${hasCdc ? ', and TiCDC’s classic architecture (newarch = false)' : ''}.`,
    raw: (hasCdc: boolean): string =>
      `For TiKV and PD 8.5 deployed with TiUP 1.17${hasCdc ? ', and TiKV-CDC' : ''}.`,
    risingWave: 'For RisingWave 3.0 with separate meta, compute and frontend nodes.',
  },
  placeholders: 'Replace the parts in angle brackets, and run one line at a time.',
  confirmStores: 'Store IDs come from the pasted output. Confirm them with `pd-ctl store`.',
  sqlLines: 'Run the lines that end in a semicolon in a SQL client.',
  dataLoss: (how: string) => `DATA LOSS: ${how}`,
  loss: {
    unsafeRecovery:
      'Unsafe recovery can lose committed writes and leave indexes inconsistent. Use it only if the stores can never start again.',
    transaction: (txn: string) => `Killing the session of ${txn} discards its uncommitted writes.`,
    view: (view: string) => `Dropping ${view} deletes its rows and its state.`,
    skipped: (changefeed: string) =>
      `The downstream of ${changefeed} never receives the changes between its checkpoint and a later new one.`,
    removed: (changefeed: string) =>
      `Removing ${changefeed} deletes its checkpoint, and GC can then delete changes that it has not replicated.`,
    otherSink: (changefeed: string) =>
      `If the new URI of ${changefeed} names another downstream, the original one stops receiving changes.`,
  },
  waitUntil: (condition: string) => `Repeat until ${condition}.`,
  expected: (condition: string) => `Check that ${condition}.`,
  lacks: (system: string, action: string) => `${system} has no command for “${action}”.`,
  unknown: (action: string) => `Raftide knows no real command for “${action}”.`,
  notUnderTiup: (process: string) =>
    `If systemd does not manage ${process}, use the equivalent command of your process manager or Kubernetes.`,
  keepsDown: 'systemd would restart the killed process, so stop it too.',
  gracefulSince:
    'TiKV moves its leaders away on SIGTERM only since 8.5.5. On older versions, add an evict-leader-scheduler for the store first, and remove it after the store is back.',
  mayBeOn: (name: string) =>
    `A real PD may already run ${name}. In that case this step changes nothing, so skip its rollback.`,
  recordValue: (name: string) => `Record the current ${name} for the rollback.`,
  recordLimits: 'Record each store’s add-peer and remove-peer limits for the rollback.',
  recordView: 'Record the view’s definition for the rollback.',
  recordChangefeed: 'Record the changefeed’s checkpoint and config for the rollback.',
  restoreLimits: 'Then, for each store whose limits were different:',
  restoreDownTime:
    'Then restore the setting. Otherwise PD moves the replicas off any store that is down this long, even for maintenance.',
  notPrinted: {
    simulated: (value: string) => `${value} is a value for this simulation’s scale, not for a real cluster.`,
    unsafe: (value: string) => `${value} is outside the safe range for a real cluster.`,
    illegal: (value: string) => `A real cluster does not accept ${value}.`,
  },
  chooseValue: (name: string, realDefault: string, min: string, max: string) =>
    `The real default of ${name} is ${realDefault}. Choose a value from ${min} to ${max}.`,
  eachStore: 'Repeat this for each store.',
  editConfig:
    'A TiUP reload or upgrade overwrites this change. To keep it, also set it with `tiup cluster edit-config`.',
  editRules: (replicas: number) =>
    `In rules.json, replace the rules for the ${replicas} replicas (initially "default") with these. Copy location_labels and isolation_level into each, and keep all other rules.`,
  editOwnRules: {
    in: (zone: string) =>
      `In rules.json, take one replica from each key range’s voter rule, and add a rule with "role": "leader", "count": 1 and a label constraint "in" ${zone}.`,
    out: (zone: string) =>
      `In rules.json, give the replicas in ${zone} rules with "role": "follower", and add a label constraint "notIn" ${zone} to the voter and leader rules. Keep the total count.`,
    any: (zone: string) =>
      `In rules.json, change the role of the leader or follower rules for ${zone} back to "voter".`,
  },
  editSpans:
    'Copy the changefeed’s config. In the copy’s [scheduler] section, set enable-table-across-nodes = true, and region-threshold below the table’s Region count.',
  storeTopology: (zone: string) =>
    `In the topology file, list one new host under tikv_servers. Give it the same server.labels keys as the other stores, with the zone ${zone}.`,
  captureTopology: (section: string, zone: string) =>
    `In the topology file, list one new host in the zone ${zone} under ${section}.`,
  cancelWhileOffline:
    'The deletion can be rolled back only while the store is Offline, not once it is Tombstone.',
  allLostStores:
    'List every store that is permanently lost, including TiFlash stores. They become Tombstone, and can never rejoin.',
  drainSkips:
    'Continue only if every changefeed is normal. A drain skips the others, and still reports 0 tables.',
  pauseBlocksGc:
    'A paused changefeed blocks GC. After gc-ttl (24 hours by default), GC continues and the changefeed cannot be resumed.',
  keepUri: (changefeed: string) =>
    `Take the original sink URI of ${changefeed} from your own records, since \`query\` masks its password.`,
  needsSink:
    'The update connects to the downstream, and fails while it is down. Confirm the changes that it shows.',
  beforeGc: 'This works only until GC passes the recorded checkpoint.',
  createView: (view: string) =>
    `Create ${view} again from the recorded definition. It is backfilled from its sources.`,
  noRollback: {
    unsafeRecovery: 'Unsafe recovery cannot be rolled back. Restore the lost data from a backup.',
    transaction: (txn: string) => `The kill cannot be rolled back. The application must run ${txn} again.`,
    changes: (changefeed: string) =>
      `A rollback does not deliver the changes that the downstream of ${changefeed} has missed. Restore it from a full backup.`,
  },
  nothingToUndo: 'Nothing needs to be rolled back.',
  /** Conditions, which complete `waitUntil` and `expected`. */
  expect: {
    noLeaders: 'leader_count is 0',
    leadersReturn: 'the store is not listed, or the response is 404 because no eviction is left',
    leadersMove: {
      in: (zone: string) => `only the stores in ${zone} have leaders`,
      out: (zone: string) => `leader_count is 0 on the stores in ${zone}`,
      any: (zone: string) => `the stores in ${zone} are getting their share of leaders`,
    },
    paused: (isPaused: boolean) => `paused is ${isPaused}`,
    listed: (name: string, isListed: boolean) => `${name} is ${isListed ? 'listed' : 'not listed'}`,
    offline: 'state_name is Offline or Tombstone',
    emptied: 'region_count falls to 0, and state_name becomes Tombstone',
    tombstone: 'the status is Tombstone',
    notOffline: 'state_name is no longer Offline',
    storeJoined: 'the new store is Up',
    filled: 'the new store is Up with the right labels, and its region_count is growing',
    noDownPeers: 'count is 0',
    recovered: 'the last stage says that unsafe recovery has finished',
    consistent: 'it reports no error for any table that the last stage lists',
    newLeader: 'another member is the leader',
    newOwner: 'another capture is the owner',
    drained: 'current_table_count is 0',
    joined: 'the new capture is listed',
    advances: 'the state is normal, and the checkpoint is advancing',
    allAdvance: 'every changefeed is normal, and its checkpoint is advancing',
    stopped: 'the state is stopped',
    up: 'the status is Up or Healthy',
    restarted: 'state_name is Up, and start_ts is the time of this start',
    disconnected: 'state_name is Disconnected after 20 s (it becomes Down only after max-store-down-time)',
    active: 'it prints active',
    inactive: 'it prints inactive or failed',
    running: 'it returns RUNNING',
    flushed: 'it returns within seconds, which shows that the views are being updated again',
    value: (name: string) => `${name} has the new value`,
    restored: (name: string) => `${name} has its previous value again`,
    gone: (name: string) => `${name} is no longer listed`,
  },
};

export type RunbookWords = typeof runbookWordsEn;
