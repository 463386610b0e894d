import { formatUtc } from '../time.ts';
import { formatBytes, formatDollars, formatInteger, formatMib, formatDurationMs } from './format.ts';
import type { Ids } from './format.ts';
import { pluralWithVerb, regionListWithHave, plural, regionList, storeList } from './grammar.ts';

/** Formats a store's contents as `60 replicas (12 GiB) and 20 leaders`, leaving out the unknown values. */
const formatHoldings = (replicas: number | null, mib: number | null, leaders: number | null): string =>
  [
    replicas !== null && plural(replicas, 'replica') + (mib === null ? '' : ` (${formatMib(mib)})`),
    leaders !== null && plural(leaders, 'leader'),
  ]
    .filter(Boolean)
    .join(' and ');

/** English sentences on stores and Regions: what is broken, what a loss would break, and the traffic between zones. */
export const clusterSentences = {
  'all.healthy': (count: number) =>
    `Every Region has a leader and enough voters, and no replica is down or lagging (${formatInteger(count)} checked).`,
  'all.holes': (ids: Ids) => `PD has no Region for the keys next to ${regionList(ids)}.`,
  'region.no-majority': (ids: Ids) =>
    `${regionListWithHave(ids)} lost a majority of voters: reads and writes are unavailable.`,
  'region.no-leader': (ids: Ids) => `${regionListWithHave(ids)} no leader that PD knows of.`,
  'pd.few-leaders': 'PD counts far fewer leaders than there are Regions.',
  'pd.undercounted':
    'The real number may be higher: many Regions have no leader that PD knows of, and are not counted.',
  'pd.restarted':
    'PD may have restarted: it only learns of a leader from that leader’s heartbeat, and writes can continue in the meantime. Paste again in a minute. If leaders are still missing, check TiKV’s log.',
  'region.few-voters': (ids: Ids, wanted: number) =>
    `${regionListWithHave(ids)} fewer than ${wanted} voters.`,
  'region.down': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} an unresponsive replica (down peer), on ${storeList(on)}.`,
  'region.pending': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} a lagging replica (pending peer), on ${storeList(on)}.`,
  'region.waits': (ids: Ids) =>
    `${regionListWithHave(ids)} a majority only with a lagging replica, so writes are blocked until it catches up.`,
  'all.halted': '`halt-scheduling` is true, so PD is not repairing or balancing Regions.',
  'region.answers': (id: number, living: number, voters: number, leader: number) =>
    `Region ${id} is available: ${living} of ${voters} voters are up, and the leader is on store ${leader}.`,
  'region.recover':
    'Bring the voters’ stores back up. Use `unsafe remove-failed-stores` only if they are permanently lost, because it can lose writes.',
  'region.check': (what: string, found: number) =>
    `\`region check ${what}\` finds ${found === 0 ? 'nothing' : plural(found, 'Region')}.`,
  'region.check-late':
    'A leader reports a replica as down only after 10 min without a response. Regions without a leader do not report at all.',
  'store.up': (count: number) => `Every store is Up (${count} checked).`,
  'store.state': (id: number, state: string, replicas: number | null, leaders: number | null) =>
    `Store ${id} is ${state}.${(replicas ?? leaders) === null ? '' : ` PD counts ${formatHoldings(replicas, null, leaders)} on it.`}`,
  'store.no-heartbeat': 'PD shows no heartbeat from it, though it does for other stores.',
  'store.silent': (ms: number) => `It has been unresponsive for ${formatDurationMs(ms)}.`,
  'store.replaced': (ms: number) =>
    `PD replaces the replicas of a store after ${formatDurationMs(ms)} without a heartbeat (\`max-store-down-time\`), if another store can take them.`,
  'store.being-replaced': 'PD is replacing its replicas, if another store can take them.',
  'store.full': (id: number, freeMib: number, mib: number, ratio: number) =>
    `Store ${id} is low on space and will not receive new replicas: ${formatMib(freeMib)} of ${formatMib(mib)} are free (\`low-space-ratio\` ${ratio}).`,
  'offline.no-leader': (id: number, ids: Ids) =>
    `Store ${id} is stuck Offline because ${regionListWithHave(ids)} no leader. PD moves replicas only through a leader.`,
  'offline.few-stores': (id: number, up: number, wanted: number) =>
    `Store ${id} is stuck Offline: no store can take its replicas. It needs ${plural(wanted, 'other store')} Up, and has ${up}.`,
  'offline.no-target': (id: number, ids: Ids) =>
    `Store ${id} is stuck Offline: no store can take ${regionList(ids)}. The others already have a replica, are full, or would violate a constraint or the \`isolation-level\`.`,
  'offline.no-limit': (id: number) => `Store ${id} is stuck Offline: \`replica-schedule-limit\` is 0.`,
  'offline.switched-off': (id: number, name: string, value: string) =>
    `Store ${id} is stuck Offline: \`${name}\` is ${value}.`,
  'offline.empty': (id: number) =>
    `Store ${id} is Offline and has 0 replicas. If it stays Offline, \`region store ${id}\` shows which Regions are still on it.`,
  'offline.uncounted': (id: number) =>
    `Store ${id} is Offline. The pasted output does not say how many replicas it still has: paste all of \`pd-ctl store\`.`,
  'offline.left': (id: number, replicas: number, mib: number | null, leaders: number | null) =>
    `Store ${id} is being scaled in: ${formatHoldings(replicas, mib, leaders)} remaining.`,
  'offline.keep-running': 'Keep it running until it is Tombstone.',
  'offline.target': (region: number, store: number) => `Region ${region} can move to store ${store}.`,
  'offline.sending': (count: number) => `It is sending ${plural(count, 'snapshot')}.`,
  'offline.again': 'Paste the store again in ten minutes: the difference gives the time left.',
  'offline.rate': (moved: number, ms: number, leftMs: number) =>
    `${plural(moved, 'replica')} moved off it in ${formatDurationMs(ms)}. At that rate it will be empty in ${formatDurationMs(leftMs)}.`,
  'offline.still': (ms: number) =>
    `Its Region count has not decreased in ${formatDurationMs(ms)}. Look for \`operator timeout\` in PD’s log.`,
  'all.zone': (zone: string, stop: number, move: number | null) =>
    `If ${zone} goes down, ${pluralWithVerb(stop, 'Region', 'become')} unavailable${move === null ? '' : ` and ${pluralWithVerb(move, 'leader', 'move')}`}.`,
  'all.any-store': 'The cluster tolerates the loss of any one store: every Region stays available.',
  'all.any-pair': 'The cluster tolerates the loss of any two stores: every Region stays available.',
  'all.pairs': (a: number, b: number, most: number, least: number) =>
    `If two stores go down, ${least === most ? '' : `${formatInteger(least)} to `}${pluralWithVerb(most, 'Region', 'become')} unavailable. ${least === most ? 'One such' : 'The worst'} pair is ${a} and ${b}.`,
  'loss.zone': (zone: string, stop: number) =>
    `If ${zone} goes down, at least ${pluralWithVerb(stop, 'Region', 'become')} unavailable.`,
  'loss.fragile': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} no voter to spare. Keep ${storeList(on)} running.`,
  'loss.lagging': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} no voter to spare until a lagging replica has caught up. Keep ${storeList(on)} running.`,
  'loss.waits': (ids: Ids) => `However, writes to ${regionList(ids)} then wait for a lagging replica.`,
  'loss.moves-unknown': 'The number of leaders that would move is unknown.',
  'loss.besides': (count: number) =>
    `That is in addition to ${plural(count, 'Region')} already without a majority.`,
  'loss.zone-bounds': (zone: string, least: number, most: number, all: number) =>
    `If ${zone} goes down, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} become unavailable.`,
  'loss.store-bounds': (id: number, least: number, most: number, all: number) =>
    `If store ${id} goes down too, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} become unavailable.`,
  'loss.spread': (stop: number) =>
    `The number is ${formatInteger(stop)} if replicas are spread as evenly as possible.`,
  'loss.counted': (replicas: number) =>
    `Estimated from the stores’ Region counts, at ${plural(replicas, 'replica')} per Region.`,
  'all.traffic': (crossing: number, written: number) =>
    `Replication sends ${formatBytes(crossing)} per minute across zones, for ${formatBytes(written)} written.`,
  'traffic.price': (usd: number, perGb: number) =>
    `That costs ${formatDollars(usd)} in 30 days, at $${perGb} per GB.`,
  'traffic.from': (zone: string, count: number) => `${zone} sends ${formatBytes(count)}.`,
  'traffic.logical':
    'These are logical bytes: Raft adds overhead, and compression reduces it. Reads and client traffic are not counted.',
  'traffic.no-writes': 'The pasted output shows no writes, so cross-AZ traffic cannot be estimated.',
  'slow.stalled': (id: number, ms: number, entries: number) =>
    `Store ${id} was stuck for ${formatDurationMs(ms)} over ${entries === 1 ? 'one log entry' : `${entries} log entries`}: its disk or its CPU stalled.`,
  'slow.busy': (id: number, ms: number, entries: number) =>
    `Store ${id} took ${formatDurationMs(ms)} for one batch of ${formatInteger(entries)} log entries: it may be overloaded.`,
  'slow.look': (ms: number) => `Check its disk latency just before ${formatUtc(ms)}.`,
  'slow.everybody':
    'Regions whose leader is on this store are blocked, and so is every request that touches one of them.',
  'slow.score': (id: number, score: number, leaders: number | null) =>
    `Store ${id} has a slow score of ${score}${leaders === null ? '' : ` and is the leader of ${plural(leaders, 'Region')}`}.`,
  'slow.evicts':
    '`evict-slow-store-scheduler` evicts leaders only at a score of 100, and only if a single store is slow.',
};
