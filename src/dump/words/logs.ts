import { formatUtc } from '../time.ts';
import { formatNames, formatInteger, formatIds, formatDurationMs } from './format.ts';
import type { Ids } from './format.ts';
import { regionListWithHave, plural, regionList, storeList } from './grammar.ts';

const changefeed = (id: string): string => (id === '?' ? 'A changefeed' : `Changefeed \`${id}\``);
const table = (id: string): string => (id === '' ? 'a table' : `table ${id}`);

/** English sentences on what log lines report, and on how old they are. */
export const logSentences = {
  'topic.warnings': 'Other warnings and errors in the logs',
  'log.count': (count: number, isError: boolean, message: string) =>
    `${plural(count, isError ? 'error' : 'warning')}: \`${message}\`.`,
  'pd.lease-lost': (count: number) =>
    `PD’s leader lost its lease${count > 1 ? ` ${formatInteger(count)} times` : ''}. No timestamps are issued until there is a leader again, so transactions stall.`,
  'pd.lease-fsync': (ms: number) =>
    `An fsync in PD’s etcd took ${formatDurationMs(ms)} at that time, so the lease could not be renewed. Check PD’s disk.`,
  'pd.slow-fsync': (ms: number) =>
    `An etcd fsync took ${formatDurationMs(ms)}. On PD, an fsync that outlasts the leader’s lease forces a new election.`,
  'log.between': (fromMs: number, toMs: number) =>
    formatUtc(fromMs) === formatUtc(toMs)
      ? `At ${formatUtc(toMs)}.`
      : `From ${formatUtc(fromMs)} to ${formatUtc(toMs)}.`,
  'log.regions': (ids: Ids) => `Affects ${regionList(ids)}.`,
  'log.stores': (ids: Ids) => `Affects ${storeList(ids)}.`,
  'log.changefeeds': (ids: string) => `Changefeed${ids.includes(', ') ? 's' : ''}: ${formatNames(ids)}.`,
  'log.codes': (codes: string) => `Error code${codes.includes(', ') ? 's' : ''}: ${formatNames(codes)}.`,
  'log.at': (ms: number) => `The line is from ${formatUtc(ms)}.`,
  'log.over': (ms: number) => `Newer data shows that this is resolved. At ${formatUtc(ms)} the log said:`,
  'log.earlier': (ms: number, ageMs: number) =>
    `This may be resolved: its last line is ${formatDurationMs(ageMs)} old. At ${formatUtc(ms)} the log said:`,
  'log.quiet': 'No log line is marked as a warning or an error.',
  'log.leaderless': (ids: Ids) => `${regionListWithHave(ids)} a replica that does not know the leader.`,
  'log.leaderless-why':
    'Either most voters are down, or the replica is isolated or was removed. `pd-ctl region ID` shows which.',
  'lag.named': (region: number) => `TiCDC reports that the resolved ts of Region ${region} is lagging.`,
  'lag.scanned':
    'Its incremental scan is done, so either a lock is blocking it, or its stream from TiKV has stalled. Look for `the max gap of` in TiKV’s log.',
  'lag.unscanned': (region: number) => `Region ${region} has not finished its incremental scan.`,
  'lag.subscribed': (ms: number) => `TiCDC subscribed to it ${formatDurationMs(ms)} earlier.`,
  'lag.scan-queue':
    'It is waiting in TiKV’s scan queue, or has a lot of data to read. Its resolved ts cannot advance until the scan finishes.',
  'lag.long-scan': (ids: Ids, ms: number) =>
    `The incremental scan of ${regionList(ids)} has taken ${formatDurationMs(ms)} and is still running. Checkpoints cannot advance until it finishes.`,
  'wait.table': (id: string, ms: number) =>
    `Table ${id} is already ${formatDurationMs(ms)} behind when it arrives from TiKV.`,
  'wait.scans': (count: number) =>
    `The incremental scan is not finished for ${plural(count, 'subscription')}.`,
  'wait.ddl': (ms: number) =>
    `TiCDC has schema changes only up to ${formatDurationMs(ms)} ago, and all tables are waiting for newer ones.`,
  'wait.ddl-why':
    'A Region that stores DDL jobs has a stuck resolved ts, or is still being scanned. Log lines with `slow region` identify it.',
  'wait.barrier': (isSyncpoint: boolean, ms: number) =>
    `A ${isSyncpoint ? 'syncpoint' : 'DDL'} from ${formatDurationMs(ms)} ago is blocking the checkpoint.`,
  'wait.reach': 'Not all of its tables have reached it. The field `coverage` counts them.',
  'wait.write': 'All tables have reached it, and it is being written: check the downstream.',
  'wait.pass': 'It has been written, but some tables have not yet confirmed that.',
  'wait.holes': (id: string) => `A part of ${table(id)} has no subscription to a Region.`,
  'wait.holes-why':
    'This is normal briefly after a split or a leader change. If it persists, PD has no Region or no leader for those keys.',
  'wait.unscheduled': (id: string) =>
    `The checkpoint is not advancing because no capture is replicating all of ${table(id)}.`,
  'wait.heartbeat':
    'The checkpoint is not advancing because a capture is not reporting to the changefeed’s maintainer. The field `node` names it.',
  'wait.bootstrap':
    'The checkpoint is not advancing because the changefeed’s maintainer has not yet heard from all captures.',
  'wait.behind': (ms: number) => `It is ${formatDurationMs(ms)} old.`,
  'wait.memory': (isPaused: boolean) =>
    `The log puller ${isPaused ? 'has paused' : 'paused and resumed'}: its memory quota was exhausted, so the event store is writing more slowly than changes arrive.`,
  'wait.event-service':
    'Changes are in the event store but have not been sent: scans are slow, or the changefeed’s memory quota is used up by a slow sink.',
  'feed.error-at': (ms: number) => `That was at ${formatUtc(ms)}.`,
  'feed.recovered': 'Its checkpoint has passed the time of that error, so it has recovered.',
  'gc.session': (ms: number, ageMs: number) =>
    `A transaction or query that started at ${formatUtc(ms)} is blocking GC. It has run for ${formatDurationMs(ageMs)}.`,
  'gc.find-session': (tso: string) =>
    `Look for the start ts ${tso} in \`information_schema.cluster_tidb_trx\` (\`ID\`) or \`cluster_processlist\` (\`TxnStart\`).`,
  'gc.service': (ms: number, ageMs: number) =>
    `A service such as TiCDC or BR is blocking GC at ${formatUtc(ms)}, ${formatDurationMs(ageMs)} ago.`,
  'gc.which-service': '`pd-ctl service-gc-safepoint` identifies it.',
  'gc.skipped':
    'TiDB is skipping GC because the safe point would not advance. That is normal for a while after `tidb_gc_life_time` was raised.',
  'gc.stays': (ms: number) => `The safe point is stuck at ${formatUtc(ms)}.`,
  'gc.off': 'Garbage collection is disabled (`tidb_gc_enable`).',
  'gc.failed': 'A GC round failed, so no old versions are being removed.',
  'gc.failed-why':
    'Each round first resolves old locks in all Regions, so a single unavailable Region makes it fail.',
  'gc.busy': (ms: number) =>
    `A GC round is still running${ms === 0 ? '' : ` after ${formatDurationMs(ms)}`}, and the next one is waiting.`,
  'gc.round': (atMs: number, ms: number) =>
    `The last GC round in the log, at ${formatUtc(atMs)}, has the safe point ${formatUtc(ms)}.`,
  'gc.old': (ms: number) =>
    `That is ${formatDurationMs(ms)} ago. Unless \`tidb_gc_life_time\` is that long, look for \`blocked by a running session\` and \`requires an earlier safe point\` in TiDB’s log.`,
  'gc.feed-expired': (id: string) => `${changefeed(id)} has failed: it fell further behind than \`gc-ttl\`.`,
  'gc.feed-lost': (id: string) => `${changefeed(id)} cannot continue: GC has passed its checkpoint.`,
  'gc.needs': (ms: number) => `It needs all versions since ${formatUtc(ms)}.`,
  'gc.anew':
    'If the versions that it needs have been deleted, restore the downstream from a backup and recreate the changefeed from that point.',
  'gc.not-yet': (ms: number) => `They still exist: the GC safe point is at ${formatUtc(ms)}.`,
  'gc.failed-holds': 'Before v6.5.3 and v7.1, a failed changefeed does not block GC.',
  'barrier.shared': (count: number, ms: number) =>
    `No single actor is blocking the barrier: ${formatInteger(count)} are all waiting for the state store, in an epoch that has been open for ${formatDurationMs(ms)}.`,
  'barrier.calls': (names: string) => `They are waiting in ${formatNames(names)}.`,
  'barrier.several': (ids: Ids, ms: number) =>
    `Actors ${formatIds(ids)} are all blocking the barrier: their epoch has been open for ${formatDurationMs(ms)}.`,
};
