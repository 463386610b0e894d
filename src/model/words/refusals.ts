import type { ChangefeedId, ProcessId, ProcessList, RegionId, StoreId, ZoneId } from '../ids.ts';
import { namesInList } from '../names.ts';
import type { SimTime } from '../time.ts';
import { formatTimeToMs } from '../time.ts';
import type { OperatorStatement } from './operators.ts';
import type { AnyStatement, StatementOf, TranslationsFor } from './statement.ts';
import type { SqlErrors, StreamRefusals } from './streaming.ts';

/** Messages for why an action is impossible. `all` lists the valid alternatives, separated by commas. */
export type RefusalSentences = {
  'no.but-one-of': [reason: AnyStatement, all: string];
  'no.etcd-process': [members: string];
  'no.process': [process: ProcessId, all: string];
  'no.zones-left': [most: number];
  'no.labels': [text: string];
  'no.default-rule': [];
  'no.leader-zone-change': [zone: ZoneId, where: 'in' | 'out' | 'any'];
  'no.store-for-rule': [zone: ZoneId, rule: string];
  'no.voter-in-rules': [zone: ZoneId];
  'no.voter-on-tiflash': [store: StoreId];
  'no.zone': [az: ZoneId, all: string];
  'no.process-health': [process: ProcessId, health: string];
  'no.process-already': [process: ProcessId, health: string];
  'no.process-stopping': [process: ProcessId];
  'no.graceful-shutdown': [process: ProcessId];
  'no.process-runs': [process: ProcessId];
  'no.process-not-paused': [process: ProcessId];
  'no.zone-all-down': [az: ZoneId];
  'no.zone-none-down': [az: ZoneId];

  'no.region': [region: RegionId];
  'no.region-busy': [region: RegionId, operator: OperatorStatement];
  'no.region-after': [region: RegionId];
  'no.merge-into-itself': [region: RegionId];
  'no.adjacent-regions': [region: RegionId, target: RegionId];
  'no.learners': [region: RegionId];
  'no.leader': [region: RegionId];
  'no.leader-running': [region: RegionId, process: ProcessId, health: string];
  'no.key-in-region': [key: string, region: RegionId, startKey: string, endKey: string];
  'no.peer': [region: RegionId, store: StoreId];
  'no.peer-twice': [region: RegionId, store: StoreId];
  'no.learner-leads': [region: RegionId, store: StoreId];
  'no.leader-twice': [region: RegionId, store: StoreId];
  'no.voter-twice': [region: RegionId, store: StoreId];
  'no.voter-left': [region: RegionId, store: StoreId];
  'no.stable-peers': [region: RegionId];
  'no.joint-state': [region: RegionId];
  'no.store': [store: StoreId];
  'no.store-stays': [store: StoreId, state: string];
  'no.store-gone': [store: StoreId];
  'no.store-leaves': [store: StoreId];
  'no.stores-left': [store: StoreId, left: number, replicas: number];
  'no.store-leads': [store: StoreId];
  'no.free-address': [holder: ProcessId];
  'no.address-in-zone': [store: StoreId, az: ZoneId];
  'no.store-ids-left': [max: number];
  'no.more-changefeeds': [max: number];
  'no.more-captures': [max: number];
  'no.eviction': [store: StoreId];
  'no.eviction-twice': [store: StoreId];
  'no.disk': [process: ProcessId];
  'no.upstream': [process: ProcessId];
  'no.disaster': [];
  'no.disaster-twice': [];
  'no.recovery-while-written': [writer: ProcessId];
  'no.syncpoints': [];
  'no.redo': [];
  'no.redo-meta': [storage: string];
  'no.redo-after-undo': [];
  'no.end-of-flashback': [];
  'no.parameter-of-way': [parameter: string, way: string];
  'no.tables': [];
  'no.upstream-left': [];
  'no.switchover-feed': [];
  'no.switchover-raw': [];
  'no.switchover-readers': [];
  'no.switchover-txn': [];
  'no.bank': [];
  'no.txn-client': [process: ProcessId, all: string];
  'no.txn': [txn: string];
  'no.txn-name': [txn: string];
  'no.txn-ended': [txn: string];
  'no.account': [account: number, all: string];
  'no.txn-transfer': [];
  'no.txn-same-account': [account: number];
  /** The refusal for an unknown `reads` workload. `all` lists the known ones, and is '' if the scenario has none. */
  'no.reader': [reader: string, all: string];
  'no.record-key': [key: string];
  'no.read-policy': [];
  'no.switchover-tables': [];
  'no.after-switchover': [];
  'no.both-directions': [];
  'no.in-bdr-mode': [];
  'no.second-tool': [tool: ProcessId];
  'no.tool-again': [tool: ProcessId];
  'no.raw-range': [key: string];
  'no.restore-under-feed': [changefeed: ChangefeedId];
  'no.backup': [];
  'no.future-start': [];
  'no.future-checkpoint': [];
  'no.overwrite': [changefeed: ChangefeedId];
  'no.target-before-start': [];
  'no.redo-elsewhere': [];
  'no.redo-unpaused': [changefeed: string];
  'no.rolling-twice': [];
  'no.recovery-twice': [];
  'no.store-given-up': [process: ProcessId];
  'no.store-failed': [store: StoreId];
  'no.stores-named': [];
  'no.store-option-value': [name: string, value: string, min: string, max: string];
  'no.store-runs': [];
  'no.label-change': [store: StoreId, zone: ZoneId];

  'no.pd-leader': [];
  'no.pd-majority': [running: number, members: number];
  'no.other-pd-member': [];
  'no.operator': [region: RegionId];
  'no.scheduler-change': [name: string, state: 'on' | 'off'];

  'no.captures': [];
  'no.running-capture': [];
  'no.capture': [process: ProcessId, all: string];
  'no.other-capture': [];
  'no.owner': [];
  'no.drain-state': [changefeed: string, state: string];
  'no.drain-owner': [process: ProcessId];
  'no.capture-drained': [process: ProcessId];
  'no.spans-in-state': [changefeed: ChangefeedId, state: string];

  // Reasons why an accepted command has not taken effect.
  'no.done-by-owner': [];
  'no.saved-by-etcd': [];
  'no.saved-by-pd': [];
  'no.operator-end': [];
  'no.rolling-end': [];
  'no.operator-kept': [];
  'no.schema-to-copy': [];
  'no.answer-yet': [process: ProcessId];
  'no.answer-before-crash': [process: ProcessId];

  'no.downstream': [];
  /** The refusal of a sink URI. `problem` is the real product's error message. */
  'no.sink': [problem: string];
  'no.changefeed': [changefeed: ChangefeedId];
  'no.changefeed-name': [changefeed: ChangefeedId];
  'no.changefeed-twice': [changefeed: ChangefeedId];
  'no.changefeed-running': [changefeed: ChangefeedId];
  'no.changefeed-stopped': [changefeed: ChangefeedId];
  'no.change': [];
  'no.job-table': [];
  'no.table': [table: string, tables: string];
  'no.table-twice': [table: string];
  'no.column': [table: string, column: string, columns: string];
  'no.column-twice': [table: string, column: string];
  'no.index-twice': [table: string, column: string];
  'no.ddl-tables': [op: string];
  'no.filter-tables': [];
  'no.filter-fixed': [changefeed: string];
  'no.ddl-needs': [op: string, parameter: string];
  'no.ddl-takes': [op: string, parameter: string];
  'no.accounts-needed': [];
  'no.last-column': [table: string];
  'no.more-ids': [];
  'no.whole-tables': [changefeed: ChangefeedId];
  'no.sink-unreachable': [server: ProcessId];
  'no.sink-workers': [changefeed: ChangefeedId];
  'no.second-region': [changefeed: ChangefeedId];
  'no.key-in-range': [startKey: string, endKey: string];
  'no.span': [changefeed: ChangefeedId, key: string];

  'no.message': [message: number];
  'no.message-arrives': [message: number];
  'no.message-sender': [from: ProcessId];
  'no.message-twice': [label: string];

  'no.run-left': [];
  'no.raw-keys-in': [region: RegionId];
  'no.load-threads': [times: number, threads: number, max: number];
  'no.continued': [];
  'no.recovery-demanded': [];
  'no.endless-load': [];
  'no.commands-left': [max: number];
  'no.history': [];
  'no.argument': [problem: string];
  'no.moment': [action: string, at: SimTime, untilUs: SimTime];

  'no.fault': [id: string];
  'no.faults': [reason: AnyStatement];
  'no.link-to-itself': [process: ProcessId];
  'no.talk': [from: ProcessId, to: ProcessId, through: ProcessId];
  'no.disk-of': [process: ProcessId, all: ProcessList];
  'no.store-fault': [process: ProcessId, all: ProcessList];
  'no.target-fault': [process: ProcessId, all: ProcessList];
  'no.target-error': [process: ProcessId, error: string, all: string];
  'no.target-metadata': [process: ProcessId];
  'no.fault-twice': [id: string];
  'no.fault-kind': [kind: string, all: string];
  'no.fault-parameter': [kind: string, name: string, all: string];
  'no.fault-value': [kind: string, name: string, expected: ExpectationStatement];
  'no.fault-value-like': [kind: string, name: string, expected: ExpectationStatement, got: string];
};

/** Messages that say which values a fault's parameter accepts. */
export type ExpectationSentences = {
  'expected.zone': [];
  'expected.process': [];
  'expected.process-or-zone': [];
  'expected.one-of': [all: string];
  'expected.number': [min: number, max: number];
  'expected.duration': [];
  'expected.signed-duration': [];
};

export type RefusalStatement = StatementOf<RefusalSentences & StreamRefusals & SqlErrors>;
export type ExpectationStatement = StatementOf<ExpectationSentences>;

export const refusalWords: TranslationsFor<RefusalSentences & ExpectationSentences> = {
  'no.but-one-of': (reason, all) => `${reason}; expected ${all.includes(',') ? 'one of ' : ''}${all}`,
  'no.etcd-process': (members) => `etcd is embedded in PD in this scenario: use ${members}`,
  'no.process': (process, all) => `there is no process ${JSON.stringify(process)}; there are ${all}`,
  'no.zones-left': (most) => `a run has at most ${most} zones`,
  'no.labels': (text) =>
    `expected labels such as host=h7,engine=tiflash, with no duplicates and no zone label, got ${JSON.stringify(text)}`,
  'no.leader-zone-change': (zone, where) => (n) =>
    where === 'any'
      ? `no rule for leaders in ${n.bareZone(zone)} was added`
      : `leaders are already kept ${where === 'in' ? 'in' : 'out of'} ${n.bareZone(zone)}`,
  'no.store-for-rule': (zone, rule) => (n) =>
    `${n.bareZone(zone)} has no store for a voter, so PD refuses: rule '${rule}' from rule group 'pd' can not match any store`,
  'no.voter-in-rules': (zone) => (n) =>
    `no replica outside ${n.bareZone(zone)} can be leader, so PD refuses: needs at least one leader or voter`,
  'no.default-rule':
    'max-replicas sets the count of the placement rule pd/default, but that rule is missing or does not apply to all keys',
  'no.voter-on-tiflash': (store) => `store ${store} is a TiFlash store: it can hold only learners`,
  'no.zone': (zone, all) => `there is no zone ${JSON.stringify(zone)}; there are ${all}`,
  'no.process-health': (process, health) => (n) => `${n.process(process)} is ${health}`,
  'no.process-already': (process, health) => (n) => `${n.process(process)} is already ${health}`,
  'no.process-stopping': (process) => (n) => `${n.process(process)} is already shutting down`,
  'no.graceful-shutdown': (process) => (n) =>
    `only a capture, a store or a PD member shuts down gracefully here: kill ${n.process(process)} instead`,
  'no.process-runs': (process) => (n) => `${n.process(process)} is running`,
  'no.process-not-paused': (process) => (n) => `${n.process(process)} is not paused`,
  'no.zone-all-down': (zone) => (n) => `no process is running in ${n.zone(zone)}`,
  'no.zone-none-down': (zone) => (n) => `no process is down in ${n.zone(zone)}`,

  'no.region': (region) => `there is no Region ${region}`,
  'no.region-busy': (region, operator) => `Region ${region} is busy: ${operator}`,
  'no.region-after': (region) => `Region ${region} is the last one; name the Region to merge it into`,
  'no.merge-into-itself': (region) => `Region ${region} cannot be merged into itself`,
  'no.adjacent-regions': (region, target) => `Regions ${region} and ${target} are not adjacent`,
  'no.learners': (region) => `Region ${region} has a learner: only Regions without learners can be merged`,
  'no.leader': (region) => `PD has not heard from a leader of Region ${region}`,
  'no.leader-running': (region, process, health) => (n) =>
    `Region ${region} has no leader: ${n.process(process)} is ${health}`,
  'no.key-in-region': (key, region, startKey, endKey) =>
    `key ${JSON.stringify(key)} cannot split Region ${region}: expected a key after ${startKey} and before ${endKey}`,
  'no.peer': (region, store) => `Region ${region} has no peer on store ${store}`,
  'no.peer-twice': (region, store) => `Region ${region} already has a peer on store ${store}`,
  'no.learner-leads': (region, store) => `the peer of Region ${region} on store ${store} is a learner`,
  'no.leader-twice': (region, store) => `the leader of Region ${region} is already on store ${store}`,
  'no.voter-twice': (region, store) => `the peer of Region ${region} on store ${store} is already a voter`,
  'no.voter-left': (region, store) => `store ${store} holds the last voter of Region ${region}`,
  'no.stable-peers': (region) => `Region ${region} is in a joint state: its peers are changing`,
  'no.joint-state': (region) => `Region ${region} is not in a joint state`,
  'no.label-change': (store, zone) => (n) => `store ${store} already has the zone label ${n.bareZone(zone)}`,
  'no.store': (store) => `there is no store ${store} in the upstream cluster`,
  'no.store-gone': (store) => `store ${store} is Tombstone: it has been removed permanently`,
  'no.store-stays': (store, state) => `store ${store} is already ${state}`,
  'no.store-leaves': (store) => `store ${store} is not being removed`,
  'no.stores-left': (store, left, replicas) =>
    `removing store ${store} would leave ${left} ${left === 1 ? 'store' : 'stores'} for ${replicas} replicas: add a store first`,
  'no.free-address': (holder) => (n) =>
    `duplicated store address: ${n.process(holder)} is using it, and must be Tombstone before it can be reused`,
  'no.address-in-zone': (store, zone) => (n) => `the machine of store ${store} is in ${n.zone(zone)}`,
  'no.more-changefeeds': (max) => `a run has at most ${max} changefeeds at a time`,
  'no.more-captures': (max) => `a run has at most ${max} captures`,
  'no.store-ids-left': (max) =>
    `the upstream cluster has reached its limit of ${max} stores, including removed ones`,
  'no.eviction': (store) => `leaders are not being evicted from store ${store}`,
  'no.eviction-twice': (store) => `leaders are already being evicted from store ${store}`,
  'no.upstream': (process) => (n) => `${n.process(process)} was lost with the upstream cluster`,
  'no.disaster': 'the upstream cluster has not been lost: run “disaster” first',
  'no.disaster-twice': 'the upstream cluster is already lost',
  'no.recovery-while-written': (writer) => (n) =>
    `${n.process(writer)} may still write to the downstream cluster: stop it first`,
  'no.redo-elsewhere':
    'a redo log and syncpoints are valid only for the downstream that their changefeed wrote to',
  'no.redo-unpaused': (changefeed) => `${changefeed} is not paused: pause it, or run “disaster” first`,
  'no.redo-meta': (storage) => `ErrRedoMetaFileNotFound: there is no redo log meta file in ${storage}`,
  'no.redo-after-undo':
    'the downstream cluster was rolled back to a syncpoint, and the redo log may start after that point',
  'no.end-of-flashback': 'a flashback has started and cannot be canceled: run it again to finish it',
  'no.parameter-of-way': (parameter, way) => `${parameter} applies only to way=${way}`,
  'no.tables':
    'this applies only to tables, and no workload writes to a table: for raw keys, use “backup” and “restore”',
  'no.upstream-left': 'this needs the upstream cluster, which has been lost',
  'no.switchover-feed':
    'a switchover needs exactly one changefeed, which must be running, have no target ts, and replicate all keys to the downstream cluster',
  'no.switchover-tables':
    'a switchover is not modeled with cluster.tables: the downstream cluster cannot run its own schema changes',
  'no.switchover-raw':
    'only the bank workload can switch to the downstream cluster, and another workload writes raw keys',
  'no.switchover-readers': 'readers cannot switch to the downstream cluster',
  'no.switchover-txn': 'a named transaction is still open: commit it or roll it back first',
  'no.bank': 'a named transaction works on accounts, and this scenario has no bank workload',
  'no.txn-client': (process, all) => (n) =>
    `${n.process(process)} is not a client of a cluster with a bank workload; expected one of ${all}`,
  'no.txn': (txn) => `transaction ${txn} has not begun: run txnBegin txn=${txn} first`,
  'no.txn-name': (txn) => `the transaction name ${txn} has already been used: choose another name`,
  'no.txn-ended': (txn) => `transaction ${txn} has already been told to commit or roll back`,
  'no.account': (account, all) => `there is no account ${account}; the accounts are ${all}`,
  'no.txn-transfer': 'a transfer needs the parameters “to” and “amount”, and does not take “rows”',
  'no.txn-same-account': (account) => `account ${account} cannot pay itself: “to” must be another account`,
  'no.reader': (reader, all) =>
    all === '' ? 'this scenario has no reads workload' : `there is no reader ${reader}; there are ${all}`,
  'no.read-policy': 'nothing to change: specify replicaRead, stalenessUs or bounded',
  'no.record-key': (key) => `a reader reads records such as t1_r3, and ${JSON.stringify(key)} is a raw key`,
  'no.after-switchover': 'not possible once a switchover has begun: the upstream cluster is the standby',
  'no.both-directions':
    'after a switchover only the reverse changefeed can run: without BDR mode, replicating in both directions would loop every change',
  'no.in-bdr-mode':
    'in BDR mode exactly two changefeeds connect the clusters: they can be paused and resumed, but not changed',
  'no.second-tool': (tool) => (n) =>
    `${n.process(tool)} is still running: only one backup or restore can run at a time`,
  'no.tool-again': (tool) => (n) =>
    `${n.process(tool)} has been superseded by a later job: run its command again`,
  'no.raw-range': (key) => `expected a raw key, got the table record ${key}`,
  'no.restore-under-feed': (changefeed) =>
    `${changefeed} writes to the downstream cluster: a restore would overwrite its newer values with older ones`,
  'no.backup': 'no backup has finished',
  'no.future-start': 'the start-ts must be smaller than current TSO',
  'no.future-checkpoint':
    'ErrCliCheckpointTsIsInFuture: the overwrite-checkpoint-ts must be smaller than current TSO',
  'no.overwrite': (changefeed) =>
    `${changefeed} has syncpoints or a redo log: after a change of checkpoint they would describe states that never existed upstream`,
  'no.target-before-start': 'ErrTargetTsBeforeStartTs: the changefeed would end before it starts',
  'no.redo': 'no changefeed has a redo log: set “redo” on a changefeed',
  'no.syncpoints': 'no changefeed writes syncpoints: set syncpointIntervalUs on a changefeed',
  'no.disk': (process) => (n) =>
    `the disk of ${n.process(process)} is lost: add a new store, and remove this one`,
  'no.store-given-up': (process) => (n) =>
    `${n.process(process)} was declared failed and is Tombstone: PD does not let it start again`,
  'no.recovery-twice': 'an unsafe recovery is in progress',
  'no.store-failed': (store) => `PD still receives heartbeats from store ${store}: it has not failed`,
  'no.stores-named': 'specify the stores, as in stores=2,3',
  'no.rolling-twice': 'a rolling restart is in progress',
  'no.store-option-value': (name, value, min, max) =>
    `${name} cannot be ${JSON.stringify(value)}: expected ${/\d$/.test(max) ? 'a whole number' : 'a value with its unit,'} from ${min} to ${max}`,
  'no.store-runs': 'no store is running',
  'no.store-leads': (store) =>
    `removing store ${store} would leave no store for leaders: they are being evicted from all the others`,

  'no.pd-leader': 'PD has no leader',
  'no.pd-majority': (running, members) =>
    `PD has no majority: ${running} of its ${members} members ${running === 1 ? 'is' : 'are'} running`,
  'no.other-pd-member': 'PD has only one member',
  'no.operator': (region) => `PD has no operator for Region ${region}`,
  'no.scheduler-change': (name, state) => `${name} is already ${state}`,

  'no.captures': 'this cluster has no captures',
  'no.running-capture': 'no capture is running',
  'no.capture': (process, all) => `there is no capture ${JSON.stringify(process)}; there are ${all}`,
  'no.other-capture': 'there is no other capture',
  'no.owner': 'the captures have no owner',
  'no.drain-state': (id, state) => `TiCDC drains only normal changefeeds, and ${id} is in the state ${state}`,
  'no.drain-owner': (process) => (n) =>
    `TiCDC cannot drain the owner: let ${n.process(process)} resign first`,
  'no.capture-drained': (process) => (n) =>
    `${n.process(process)} is drained, and accepts no spans until it restarts`,
  'no.spans-in-state': (changefeed, state) => `${changefeed} has no spans while it is ${state}`,
  'no.done-by-owner': 'the owner has not finished it',
  'no.saved-by-etcd': 'etcd has not saved it',
  'no.saved-by-pd': 'PD has not saved it',
  'no.operator-end': 'PD’s operator has not finished',
  'no.rolling-end': 'not every store has restarted',
  'no.operator-kept': 'PD lost the operator when it lost its leader',
  'no.schema-to-copy': 'a schema change is in progress, so the tables cannot be copied',
  'no.answer-yet': (process) => (n) => `${n.process(process)} has not received a response yet`,
  'no.answer-before-crash': (process) => (n) =>
    `${n.process(process)} went down before it received a response, so the result is unknown`,
  'no.sink': (problem) => problem,
  'no.downstream': 'there is no downstream cluster to replicate to',
  'no.changefeed': (changefeed) => `there is no changefeed ${JSON.stringify(changefeed)}`,
  'no.changefeed-name': (changefeed) =>
    `TiCDC refuses the name ${JSON.stringify(changefeed)}: expected letters and digits, joined by single hyphens, such as my-feed`,
  'no.changefeed-twice': (changefeed) => `changefeed ${JSON.stringify(changefeed)} already exists`,
  'no.changefeed-running': (changefeed) => `${changefeed} is already stopped`,
  'no.changefeed-stopped': (changefeed) => `${changefeed} is not stopped`,
  'no.change': 'specify what to change',
  'no.job-table': 'schema changes need a scenario with cluster.tables, such as ddl-index-stops-checkpoint',
  'no.table': (table, tables) => `there is no table ${table}; the tables are ${tables}`,
  'no.table-twice': (table) => `${table} already exists`,
  'no.column': (table, column, columns) =>
    `${table} has no column ${column} outside its primary key; it has ${columns}`,
  'no.column-twice': (table, column) => `${table} already has a column ${column}`,
  'no.index-twice': (table, column) => `${table} already has an index on ${column}`,
  'no.ddl-tables': (op) =>
    op === 'renameTable' ? 'renameTable needs one new name for each table' : `${op} takes one table`,
  'no.filter-tables': 'a filter needs a scenario with cluster.tables, such as ddl-by-name',
  'no.filter-fixed': (changefeed) =>
    `the filter of ${changefeed} cannot be changed: its redo log, syncpoints or views would not cover the tables that a new filter adds or drops`,
  'no.ddl-needs': (op, parameter) => `${op} needs the parameter ${parameter}`,
  'no.ddl-takes': (op, parameter) => `${op} does not take the parameter ${parameter}`,
  'no.accounts-needed':
    'the bank workload needs the table bank.accounts, with its rows and its original columns',
  'no.last-column': (table) => `${table} must keep at least one column besides its primary key`,
  'no.more-ids': 'a run has at most 995 tables, with at most 250 columns each',
  'no.sink-unreachable': (server) => (n) =>
    `${n.process(server)} is unreachable, and TiCDC connects to the sink before it creates or updates a changefeed`,
  'no.sink-workers': (changefeed) =>
    `the sink of ${changefeed} has no worker-count; expected a mysql:// or tidb:// sink`,
  'no.whole-tables': (changefeed) =>
    `the sink of ${changefeed} needs whole tables: a table cannot be split into spans`,
  'no.second-region': (changefeed) => `${changefeed} has no Region boundary to split at`,
  'no.key-in-range': (startKey, endKey) => `the range [${startKey}, ${endKey}) is empty`,
  'no.span': (changefeed, key) => `no span of ${changefeed} contains ${JSON.stringify(key)}`,

  'no.message': (message) => `message ${message} is not in flight`,
  'no.message-arrives': (message) => `message ${message} will not arrive anyway`,
  'no.message-sender': (from) => (n) =>
    `${n.process(from)} is down: its connection closes right after this message`,
  'no.message-twice': (label) =>
    `${label} travels on a stream that delivers each message once; only Raft messages can be duplicated`,

  'no.endless-load': 'a workload never ends, so the run cannot quiesce; give it an endAtUs',
  'no.raw-keys-in': (region) =>
    `this load writes raw keys, and Region ${region} has no room for them: it contains table rows, or is too narrow`,
  'no.load-threads': (times, threads, max) =>
    `× ${times} would take ${threads} client threads, and a run has at most ${max}`,
  'no.continued': 'the run has already been continued',
  'no.recovery-demanded': 'expectRecovery is waiting for the load to end',
  'no.run-left': 'the run has ended; go back to change what happens',
  'no.commands-left': (max) => `a run has at most ${max} commands`,
  'no.argument': (problem) => problem,
  'no.history': 'a run without history cannot be changed',
  'no.moment': (action, at, untilUs) =>
    `${action} at ${formatTimeToMs(at)}: the run lasts from 0 to ${formatTimeToMs(untilUs)}`,

  'no.fault': (id) => `no fault ${JSON.stringify(id)} is active`,
  'no.link-to-itself': (process) => (n) =>
    `both ends of the link are ${n.process(process)}; expected two different processes`,
  'no.talk': (from, to, through) => (n) =>
    `${n.process(from)} and ${n.process(to)} talk only through ${n.process(through)}; try the link between ${n.process(from)} and ${n.process(through)}`,
  'no.disk-of': (process, all) => (n) =>
    `${n.process(process)} has no disk of its own; try ${namesInList(all, n).join(', ')}`,
  'no.store-fault': (process, all) => (n) =>
    `this fault applies only to stores, and ${n.process(process)} is not one; try ${namesInList(all, n).join(', ')}`,
  'no.target-fault': (process, all) => (n) =>
    `this fault applies only to a changefeed’s database, queue or bucket, and ${n.process(process)} is not one; ${all === '' ? 'this cluster has none' : `try ${namesInList(all, n).join(', ')}`}`,
  'no.target-error': (process, error, all) => (n) =>
    `${n.process(process)} cannot return the error ${error}; expected one of ${all}`,
  'no.target-metadata': (process) => (n) =>
    `${n.process(process)} is a database, and does not receive metadata; expected on=all, rows or schema-changes`,
  'no.faults': (reason) =>
    `${reason}, nor any other; start one first, as in: fault id=f1 fault=slow-disk process=store-1`,
  'no.fault-twice': (id) => `a fault ${JSON.stringify(id)} is already active; heal it or use another ID`,
  'no.fault-kind': (kind, all) => `no fault ${JSON.stringify(kind)}; there are ${all}`,
  'no.fault-parameter': (kind, name, all) =>
    `fault ${kind}: no parameter ${JSON.stringify(name)}; it takes ${all}`,
  'no.fault-value': (kind, name, expected) => `fault ${kind}: ${name} is missing: expected ${expected}`,
  'no.fault-value-like': (kind, name, expected, got) =>
    `fault ${kind}: ${name}: expected ${expected}, got ${got}`,
  'expected.zone': 'a zone such as az-1',
  'expected.process': 'a process such as store-1',
  'expected.process-or-zone': 'a process such as store-1 or a zone such as az:az-1',
  'expected.one-of': (all) => `one of ${all}`,
  'expected.number': (min, max) => `a whole number from ${min} to ${max}`,
  'expected.duration': 'a whole number of µs or a duration such as 300ms, at most an hour',
  'expected.signed-duration': 'a whole number of µs or a duration such as 300ms or -2s, at most an hour',
};
