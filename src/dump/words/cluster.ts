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
    `Every Region has a leader and enough voters, and no replica is down or lags (${formatInteger(count)} checked).`,
  'all.holes': (ids: Ids) => `PD knows no Region for the keys next to ${regionList(ids)}.`,
  'region.no-majority': (ids: Ids) =>
    `${regionListWithHave(ids)} lost the majority of voters: reads and writes stop.`,
  'region.no-leader': (ids: Ids) => `${regionListWithHave(ids)} no leader that PD knows of.`,
  'pd.few-leaders': 'PD counts far fewer leaders than there are Regions.',
  'pd.undercounted':
    'The real figure may be higher: many Regions have no leader that PD knows of, and are not counted.',
  'pd.restarted':
    'PD may have restarted: it then knows a leader only once that leader reports, while writes can go on. Paste again in a minute. If leaders are still missing, look at TiKV’s log.',
  'region.few-voters': (ids: Ids, wanted: number) =>
    `${regionListWithHave(ids)} fewer than ${wanted} voters.`,
  'region.down': (ids: Ids, on: Ids) => `${regionListWithHave(ids)} a silent replica, on ${storeList(on)}.`,
  'region.pending': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} a replica that lags, on ${storeList(on)}.`,
  'region.waits': (ids: Ids) =>
    `${regionListWithHave(ids)} a majority only with a replica that lags, so writes wait for it.`,
  'all.halted': '`halt-scheduling` is true, so PD repairs and balances nothing.',
  'region.answers': (id: number, living: number, voters: number, leader: number) =>
    `Region ${id} answers: ${living} of ${voters} voters live, and store ${leader} leads.`,
  'region.recover':
    'Bring the stores of the voters back. Only if they are gone for good, use `unsafe remove-failed-stores`, which can lose writes.',
  'region.check': (what: string, found: number) =>
    `\`region check ${what}\` finds ${found === 0 ? 'nothing' : plural(found, 'Region')}.`,
  'region.check-late':
    'A leader reports a replica as down only after 10 min of silence. Regions without a leader report nothing.',
  'store.up': (count: number) => `Every store is Up (${count} checked).`,
  'store.state': (id: number, state: string, replicas: number | null, leaders: number | null) =>
    `Store ${id} is ${state}.${(replicas ?? leaders) === null ? '' : ` PD counts ${formatHoldings(replicas, null, leaders)} on it.`}`,
  'store.no-heartbeat': 'PD shows no heartbeat from it, though it does for other stores.',
  'store.silent': (ms: number) => `The silence has lasted ${formatDurationMs(ms)}.`,
  'store.replaced': (ms: number) =>
    `PD replaces the replicas of a store after ${formatDurationMs(ms)} of silence (\`max-store-down-time\`), if another store can take them.`,
  'store.being-replaced': 'PD replaces its replicas now, if another store can take them.',
  'store.full': (id: number, freeMib: number, mib: number, ratio: number) =>
    `Store ${id} counts as full and gets no replicas: ${formatMib(freeMib)} of ${formatMib(mib)} are free (\`low-space-ratio\` ${ratio}).`,
  'offline.no-leader': (id: number, ids: Ids) =>
    `Store ${id} stays Offline because ${regionListWithHave(ids)} no leader. PD moves replicas only through a leader.`,
  'offline.few-stores': (id: number, up: number, wanted: number) =>
    `Store ${id} stays Offline: no store can take its replicas. It needs ${plural(wanted, 'other store')} Up, and has ${up}.`,
  'offline.no-target': (id: number, ids: Ids) =>
    `Store ${id} stays Offline: no store can take ${regionList(ids)}. The others have a replica already, are full, or break a constraint or the \`isolation-level\`.`,
  'offline.no-limit': (id: number) => `Store ${id} stays Offline: \`replica-schedule-limit\` is 0.`,
  'offline.switched-off': (id: number, name: string, value: string) =>
    `Store ${id} stays Offline: \`${name}\` is ${value}.`,
  'offline.empty': (id: number) =>
    `Store ${id} is Offline and counts 0 replicas. If it stays so, \`region store ${id}\` shows what keeps it.`,
  'offline.uncounted': (id: number) =>
    `Store ${id} is Offline. The text does not say how many replicas it still has: paste all of \`pd-ctl store\`.`,
  'offline.left': (id: number, replicas: number, mib: number | null, leaders: number | null) =>
    `Store ${id} is being emptied: ${formatHoldings(replicas, mib, leaders)} to go.`,
  'offline.keep-running': 'Keep it running until it is Tombstone.',
  'offline.target': (region: number, store: number) => `Region ${region} can go to store ${store}.`,
  'offline.sending': (count: number) => `It is sending ${plural(count, 'snapshot')}.`,
  'offline.again': 'Paste the store again in ten minutes: the difference gives the time left.',
  'offline.rate': (moved: number, ms: number, leftMs: number) =>
    `${plural(moved, 'replica')} left it in ${formatDurationMs(ms)}. At that rate it is empty in ${formatDurationMs(leftMs)}.`,
  'offline.still': (ms: number) =>
    `Its count has not fallen in ${formatDurationMs(ms)}. Look for \`operator timeout\` in PD’s log.`,
  'all.zone': (zone: string, stop: number, move: number | null) =>
    `If ${zone} dies, ${pluralWithVerb(stop, 'Region', 'stop')}${move === null ? '' : ` and ${pluralWithVerb(move, 'leader', 'move')}`}.`,
  'all.any-store': 'Any one store may die: no Region stops for it.',
  'all.any-pair': 'Any two stores may die: no Region stops for it.',
  'all.pairs': (a: number, b: number, most: number, least: number) =>
    `If two stores die, ${least === most ? '' : `${formatInteger(least)} to `}${pluralWithVerb(most, 'Region', 'stop')}. ${least === most ? 'One such' : 'The worst'} pair is ${a} and ${b}.`,
  'loss.zone': (zone: string, stop: number) =>
    `If ${zone} dies, at least ${pluralWithVerb(stop, 'Region', 'stop')}.`,
  'loss.fragile': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} no voter to spare. Keep ${storeList(on)} running.`,
  'loss.lagging': (ids: Ids, on: Ids) =>
    `${regionListWithHave(ids)} no voter to spare until a replica that lags has caught up. Keep ${storeList(on)} running.`,
  'loss.waits': (ids: Ids) => `But writes to ${regionList(ids)} then wait for a replica that lags.`,
  'loss.moves-unknown': 'How many leaders move is unknown.',
  'loss.besides': (count: number) => `That is besides ${plural(count, 'Region')} without a majority now.`,
  'loss.zone-bounds': (zone: string, least: number, most: number, all: number) =>
    `If ${zone} dies, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} stop.`,
  'loss.store-bounds': (id: number, least: number, most: number, all: number) =>
    `If store ${id} dies too, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} stop.`,
  'loss.spread': (stop: number) =>
    `It is ${formatInteger(stop)} if replicas are spread as evenly as they can be.`,
  'loss.counted': (replicas: number) =>
    `Estimated from the stores’ counts, at ${plural(replicas, 'replica')} a Region.`,
  'all.traffic': (crossing: number, written: number) =>
    `Replication sends ${formatBytes(crossing)} a minute between zones, for ${formatBytes(written)} written.`,
  'traffic.price': (usd: number, perGb: number) =>
    `That costs ${formatDollars(usd)} in 30 days, at $${perGb} a GB.`,
  'traffic.from': (zone: string, count: number) => `${zone} sends ${formatBytes(count)}.`,
  'traffic.logical':
    'These are logical bytes: Raft adds some, compression saves some. Reads and the traffic of clients are not counted.',
  'traffic.no-writes': 'The texts report no writes, so they say nothing about traffic between zones.',
  'slow.stalled': (id: number, ms: number, entries: number) =>
    `Store ${id} stood still for ${formatDurationMs(ms)} over ${entries === 1 ? 'one log entry' : `${entries} log entries`}: its disk or its CPU stalled.`,
  'slow.busy': (id: number, ms: number, entries: number) =>
    `Store ${id} took ${formatDurationMs(ms)} for one batch of ${formatInteger(entries)} log entries: it may be overloaded.`,
  'slow.look': (ms: number) => `Look at its disk latency just before ${formatUtc(ms)}.`,
  'slow.everybody': 'Regions that it leads wait, and so does each request that touches one of them.',
  'slow.score': (id: number, score: number, leaders: number | null) =>
    `Store ${id} has a slow score of ${score}${leaders === null ? '' : ` and leads ${plural(leaders, 'Region')}`}.`,
  'slow.evicts':
    '`evict-slow-store-scheduler` takes leaders away only at a score of 100, and only if a single store is slow.',
};
