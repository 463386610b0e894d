import type { CaptureSpanRow, Frame } from '../../src/model/frame.ts';
import { encodeRawKey } from '../../src/model/key.ts';
import { rangeContains } from '../../src/model/region.ts';
import type { EventOf, TraceRecord } from '../../src/model/trace.ts';
import { isEntryUnapplied, raftLogPictureAt } from '../../src/ui/subjects/log.ts';

/** Judges the lanes' gaps and the Log's stripes by what the stores wrote into the trace. */

/** Without a fault, a capture has heard from a store within this time. */
const NEWS_US = 20_000;
const LATE_US = 100_000;

interface Life extends EventOf<'cdc.subscribed'> {
  scannedAt: number;
  endedAt: number;
  hasFailed: boolean;
}

function livesIn(records: readonly TraceRecord[]): Life[] {
  const lives = new Map<number, Life>();
  for (const { at, event } of records) {
    if (event.kind === 'cdc.subscribed')
      lives.set(event.requestId, { ...event, scannedAt: Infinity, endedAt: Infinity, hasFailed: false });
    if (event.kind === 'process.crashed')
      for (const life of [...lives.values()].filter(({ store }) => event.process.endsWith(`store-${store}`)))
        life.endedAt = Math.min(life.endedAt, at);
    const life = 'requestId' in event ? lives.get(event.requestId) : undefined;
    if (life === undefined) continue;
    if (event.kind === 'cdc.initialized') life.scannedAt = at;
    if (event.kind === 'cdc.error') life.hasFailed = true;
    if (event.kind === 'cdc.error' || event.kind === 'cdc.unsubscribed') life.endedAt = at;
  }
  return [...lives.values()];
}

export function wrongLanes(frame: Frame, records: readonly TraceRecord[]): string[] {
  const lives = livesIn(records);
  const errors = new Set(records.flatMap(({ event }) => (event.kind === 'cdc.error' ? event.error : [])));
  const heardAt = frame.at - NEWS_US;
  const isDelayed =
    frame.faults.some(({ says }) => says[0] !== 'fault.worker-stalled' || says[2] !== 'apply') ||
    frame.processes.some(({ health }) => health === 'paused') ||
    frame.flights.some(({ family, sentAt }) => family === 'cdc' && sentAt < heardAt);
  return frame.captures.flatMap(({ capture, spans }) =>
    spans.flatMap((span) => {
      const own = lives.filter((life) => life.capture === capture && life.changefeed === span.changefeed);
      const invented = (span.gaps ?? []).flatMap(({ error }) =>
        error === null || errors.has(error) ? [] : `no store said ${error}`,
      );
      const isJudged = !isDelayed && span.tableState === 'Replicating';
      return [...invented, ...(isJudged ? wrongKeys(span, own, heardAt) : [])].map(
        (words) => `${capture}, ${span.span}: ${words}`,
      );
    }),
  );
}

const keyOf = (words: string) => (words.endsWith('∞') ? '' : encodeRawKey(words));

function wrongKeys(span: CaptureSpanRow, lives: readonly Life[], heardAt: number): string[] {
  const { gaps = [] } = span;
  const keys = new Set([...lives, ...gaps].flatMap(({ startKey, endKey }) => [startKey, endKey]));
  return [...keys]
    .filter((key) => rangeContains({ startKey: keyOf(span.startWords), endKey: keyOf(span.endWords) }, key))
    .flatMap((key) => {
      const gap = gaps.find((each) => rangeContains(each, key));
      const own = lives.filter((life) => rangeContains(life, key));
      const last = own.at(-1);
      if (gap === undefined) {
        const isLost =
          own.findLast(({ endedAt }) => endedAt < heardAt)?.hasFailed === true &&
          own.every(({ scannedAt, endedAt }) => endedAt < heardAt || scannedAt === Infinity);
        return isLost ? 'a key without a subscription is drawn whole' : [];
      }
      const isServed = last?.endedAt === Infinity && (gap.state === 'ended' || last.scannedAt < heardAt);
      return isServed ? `a subscribed key is drawn as ${gap.state}` : [];
    });
}

/** A replica's indexes, and when it last applied an entry or had none to apply. */
function progressIn(records: readonly TraceRecord[]) {
  const replicas = new Map<string, { applied: number; commit: number; since: number }>();
  for (const { at, event } of records) {
    if (!('region' in event && 'store' in event)) continue;
    const key = `${event.region}@${event.store}`;
    const known = replicas.get(key);
    if (event.kind === 'raft.applied')
      replicas.set(key, {
        commit: known?.commit ?? 0,
        applied: event.from + event.terms.length - 1,
        since: at,
      });
    else if (event.kind === 'raft.committed' && known !== undefined)
      replicas.set(key, {
        ...known,
        commit: event.index,
        since: known.commit > known.applied ? known.since : at,
      });
    else if (['raft.recovered', 'raft.snapshot-applied', 'region.destroyed'].includes(event.kind))
      replicas.delete(key);
  }
  return replicas;
}

export function wrongStripes({ at, peers, stores }: Frame, records: readonly TraceRecord[]): string[] {
  const replicas = progressIn(records);
  return peers.flatMap(({ region, store, persisted, isApplyLate = false }) => {
    const known = replicas.get(`${region}@${store}`);
    if (known === undefined || stores.find(({ id }) => id === store)?.health !== 'up') return [];
    const { applied, commit, since } = known;
    const wrong = `store ${store} has applied ${applied} of ${commit} in Region ${region} since ${since}`;
    if (isApplyLate !== (Math.min(commit, persisted) > applied && at - since >= LATE_US)) return wrong;
    if (!isApplyLate) return [];
    const row = raftLogPictureAt(records, region, at, null, peers).rows.find((each) => each.store === store);
    return row?.slots.every(
      ({ index }) => isEntryUnapplied(row, index) === (index > applied && index <= commit),
    ) === true
      ? []
      : wrong;
  });
}
