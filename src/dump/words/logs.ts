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
    `An fsync of PD’s etcd took ${formatDurationMs(ms)} at that time, so the lease could not be renewed. Check PD’s disk.`,
  'pd.slow-fsync': (ms: number) =>
    `An fsync of etcd took ${formatDurationMs(ms)}. On PD, an fsync that outlasts the leader’s lease forces a new election.`,
  'log.between': (fromMs: number, toMs: number) =>
    formatUtc(fromMs) === formatUtc(toMs)
      ? `At ${formatUtc(toMs)}.`
      : `From ${formatUtc(fromMs)} to ${formatUtc(toMs)}.`,
  'log.regions': (ids: Ids) => `About ${regionList(ids)}.`,
  'log.stores': (ids: Ids) => `About ${storeList(ids)}.`,
  'log.changefeeds': (ids: string) => `Changefeed${ids.includes(', ') ? 's' : ''}: ${formatNames(ids)}.`,
  'log.codes': (codes: string) => `Error code${codes.includes(', ') ? 's' : ''}: ${formatNames(codes)}.`,
  'log.at': (ms: number) => `The line is from ${formatUtc(ms)}.`,
  'log.over': (ms: number) => `This is over, as newer figures show. At ${formatUtc(ms)} the log said:`,
  'log.earlier': (ms: number, ageMs: number) =>
    `This may be over: its last line is ${formatDurationMs(ageMs)} old. At ${formatUtc(ms)} the log said:`,
  'log.quiet': 'No log line is marked as a warning or an error.',
  'log.leaderless': (ids: Ids) => `${regionListWithHave(ids)} a replica that knows no leader.`,
  'log.leaderless-why':
    'Either most voters are gone, or the replica is cut off or was removed. `pd-ctl region ID` tells which.',
  'lag.named': (region: number) => `TiCDC names Region ${region} as one whose resolved ts is late.`,
  'lag.scanned':
    'Its incremental scan is done, so a lock holds it, or its stream from TiKV has stalled. Look for `the max gap of` in TiKV’s log.',
  'lag.unscanned': (region: number) => `Region ${region} has not finished its incremental scan.`,
  'lag.subscribed': (ms: number) => `TiCDC subscribed to it ${formatDurationMs(ms)} before.`,
  'lag.scan-queue':
    'It waits in TiKV’s queue of scans, or it has much to read. Until then it has no new resolved ts.',
  'lag.long-scan': (ids: Ids, ms: number) =>
    `The incremental scan of ${regionList(ids)} has taken ${formatDurationMs(ms)} and goes on. Checkpoints stand until it ends.`,
  'wait.table': (id: string, ms: number) =>
    `Table ${id} is ${formatDurationMs(ms)} behind as it comes from TiKV.`,
  'wait.scans': (count: number) =>
    `The incremental scan is not finished for ${plural(count, 'subscription')}.`,
  'wait.ddl': (ms: number) =>
    `TiCDC knows schema changes only up to ${formatDurationMs(ms)} ago, and all tables wait for that.`,
  'wait.ddl-why':
    'A Region that holds the DDL jobs does not resolve, or is still being scanned. Lines with `slow region` name it.',
  'wait.barrier': (isSyncpoint: boolean, ms: number) =>
    `A ${isSyncpoint ? 'syncpoint' : 'DDL'} of ${formatDurationMs(ms)} ago holds the checkpoint.`,
  'wait.reach': 'Not all of its tables have reached it. The field `coverage` counts them.',
  'wait.write': 'All tables have reached it, and it is being written: look at the downstream.',
  'wait.pass': 'It is written, and some tables have not yet confirmed that.',
  'wait.holes': (id: string) => `A part of ${table(id)} has no subscription to a Region.`,
  'wait.holes-why':
    'That is brief after a split or a change of leader. If it lasts, PD knows no Region or no leader for those keys.',
  'wait.unscheduled': (id: string) =>
    `The checkpoint stands because no capture replicates all of ${table(id)}.`,
  'wait.heartbeat':
    'The checkpoint stands because a capture does not report to the changefeed’s maintainer. The field `node` names it.',
  'wait.bootstrap':
    'The checkpoint stands because the changefeed’s maintainer has not yet heard from all captures.',
  'wait.behind': (ms: number) => `It is ${formatDurationMs(ms)} old.`,
  'wait.memory': (isPaused: boolean) =>
    `The log puller ${isPaused ? 'has paused' : 'paused and went on again'}: its memory quota was used up, so the event store writes slower than changes arrive.`,
  'wait.event-service':
    'Changes are in the event store and have not been sent: scans are slow, or the changefeed’s memory quota is used up by a slow sink.',
  'feed.error-at': (ms: number) => `That was at ${formatUtc(ms)}.`,
  'feed.recovered': 'Its checkpoint has passed the time of that error, so it works again.',
  'gc.session': (ms: number, ageMs: number) =>
    `A transaction or query that began at ${formatUtc(ms)} holds garbage collection. It has run for ${formatDurationMs(ageMs)}.`,
  'gc.find-session': (tso: string) =>
    `Look for the start ts ${tso} in \`information_schema.cluster_tidb_trx\` (\`ID\`) or \`cluster_processlist\` (\`TxnStart\`).`,
  'gc.service': (ms: number, ageMs: number) =>
    `A service such as TiCDC or BR holds garbage collection at ${formatUtc(ms)}, ${formatDurationMs(ageMs)} back.`,
  'gc.which-service': '`pd-ctl service-gc-safepoint` names it.',
  'gc.skipped':
    'TiDB skips garbage collection because the safe point would not advance. That is normal for a while after `tidb_gc_life_time` was raised.',
  'gc.stays': (ms: number) => `The safe point stays at ${formatUtc(ms)}.`,
  'gc.off': 'Garbage collection is switched off (`tidb_gc_enable`).',
  'gc.failed': 'A round of garbage collection failed, so nothing is collected.',
  'gc.failed-why': 'A round first resolves old locks in all Regions: one that does not answer makes it fail.',
  'gc.busy': (ms: number) =>
    `A round of garbage collection is still running${ms === 0 ? '' : ` after ${formatDurationMs(ms)}`}, and the next one waits.`,
  'gc.round': (atMs: number, ms: number) =>
    `The last round of garbage collection in the log, at ${formatUtc(atMs)}, has the safe point ${formatUtc(ms)}.`,
  'gc.old': (ms: number) =>
    `That is ${formatDurationMs(ms)} back. Unless \`tidb_gc_life_time\` is that long, look for \`blocked by a running session\` and \`requires an earlier safe point\` in TiDB’s log.`,
  'gc.feed-expired': (id: string) => `${changefeed(id)} has failed: it fell further behind than \`gc-ttl\`.`,
  'gc.feed-lost': (id: string) =>
    `${changefeed(id)} cannot go on: garbage collection has passed its checkpoint.`,
  'gc.needs': (ms: number) => `It needs the versions from ${formatUtc(ms)} on.`,
  'gc.anew':
    'If the versions that it needs are gone, restore the downstream from a backup and create the changefeed anew from there.',
  'gc.not-yet': (ms: number) => `They are still there: garbage collection stands at ${formatUtc(ms)}.`,
  'gc.failed-holds': 'Before v6.5.3 and v7.1, a failed changefeed holds nothing.',
  'barrier.shared': (count: number, ms: number) =>
    `No single actor holds the barrier: ${formatInteger(count)} wait for the state store alike, in an epoch that has been open for ${formatDurationMs(ms)}.`,
  'barrier.calls': (names: string) => `They wait in ${formatNames(names)}.`,
  'barrier.several': (ids: Ids, ms: number) =>
    `Actors ${formatIds(ids)} hold the barrier alike: their epoch has been open for ${formatDurationMs(ms)}.`,
};
