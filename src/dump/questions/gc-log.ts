import { logLinesOf, newestLogLines } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxBy } from '../lists.ts';
import type { LogLine } from '../read/parsed-text.ts';
import { MINUTE, parseTimeMs, tsoPhysicalMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { adjustFactForLogAge, adjustFactForCheckpoints } from './log-age.ts';
import type { LoggedProblemStatus } from './log-age.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** TiDB's own entry among the safe points of services. */
export const TIDB_GC_SERVICE = 'gc_worker';
/** Two GC rounds at the default tidb_gc_run_interval, plus a minute. */
const TWO_GC_ROUNDS_MS = 21 * MINUTE;
/** The age above which a GC safe point is unusually old. With the default GC life time and interval, it is about 20 minutes old. */
export const OLD_SAFE_POINT_MS = 60 * MINUTE;

/** Returns facts from the log lines of TiDB's GC worker about its rounds, and from those of TiCDC about data lost to GC. */
export function gcLogFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const round = logLinesOf('gc-round', imported).at(-1);
  const roundSafePointMs = tsoPhysicalMs(round?.fields['safepoint']);
  const gcSafePointMs = Math.max(roundSafePointMs ?? 0, tsoPhysicalMs(imported.gcSafePoint) ?? 0);
  const tell = (
    line: LogLine,
    says: Sentence,
    more: ConditionalList<Sentence>,
    status: LoggedProblemStatus,
    state: ClusterFact['state'],
  ) =>
    adjustFactForLogAge(
      makeFact(state, says, more, { symptom: 'gc' }),
      line.atMs,
      imported,
      status,
      TWO_GC_ROUNDS_MS,
    );
  const untilRound = ({ atMs }: LogLine): LoggedProblemStatus =>
    (round?.atMs ?? 0) > (atMs ?? Infinity) ? 'over' : null;
  const ofBlocker = (heldMs: number, isSession: boolean): LoggedProblemStatus => {
    // A SQL session holds back TiDB's own service safe point, whereas another service holds back only the GC safe point.
    const ownMs = isSession
      ? (imported.safePoints.find(({ service }) => service === TIDB_GC_SERVICE)?.atMs ?? 0)
      : 0;
    if (Math.max(ownMs, gcSafePointMs) > heldMs) return 'over';
    return Math.max(ownMs, tsoPhysicalMs(imported.gcSafePoint) ?? 0) >= heldMs - 1 ? 'lasts' : null;
  };
  const last = (kind: LogLine['kind']): LogLine[] => logLinesOf(kind, imported).slice(-1);

  const blockerFacts = (['gc-session', 'gc-service', 'gc-blocked'] as const).flatMap(last).map((line) => {
    const { globalminstartts, minsafepoint, newtxnsafepoint, blockerdesc = '' } = line.fields;
    const tso = globalminstartts ?? minsafepoint ?? newtxnsafepoint ?? '';
    const blockerTsMs = tsoPhysicalMs(tso) ?? 0;
    const ageMs = Math.max(0, (line.atMs ?? blockerTsMs) - blockerTsMs);
    const isSession = line.kind === 'gc-session' || blockerdesc.includes('MinStartTS');
    const status = ofBlocker(blockerTsMs, isSession);
    if (isSession)
      return tell(line, ['gc.session', blockerTsMs, ageMs], [['gc.find-session', tso]], status, 'risk');
    const service = /BarrierID: \\?"([^"\\]+)/.exec(blockerdesc)?.[1];
    if (service !== undefined) return tell(line, ['gc.holder', service, blockerTsMs], [], status, 'risk');
    if (line.kind === 'gc-blocked' && blockerdesc === '')
      return tell(line, ['gc.skipped'], [['gc.stays', blockerTsMs]], status, 'note');
    const whichServiceHint: Sentence | false = !imported.whole.has('service-gc-safepoint') && [
      'gc.which-service',
    ];
    return tell(line, ['gc.service', blockerTsMs, ageMs], [whichServiceHint], status, 'risk');
  });
  const problems = [
    ...blockerFacts,
    // TiDB also logs a skipped GC round when a session or a service blocks GC, so report a skipped round only if nothing blocks GC.
    ...(blockerFacts.length > 0 ? [] : last('gc-skipped')).map((line) => {
      const lastSafePointMs = parseTimeMs(line.fields['lastsafepoint'] ?? '');
      return tell(
        line,
        ['gc.skipped'],
        [lastSafePointMs !== null && ['gc.stays', lastSafePointMs]],
        untilRound(line),
        'note',
      );
    }),
    ...last('gc-off').map((line) => tell(line, ['gc.off'], [], untilRound(line), 'risk')),
    ...last('gc-failed').map((line) => {
      const sent = logLinesOf('gc-round', imported).findLast(({ message }) => message.includes('sent'));
      const isOver = (sent?.atMs ?? 0) > (line.atMs ?? Infinity);
      return tell(line, ['gc.failed'], [['gc.failed-why']], isOver ? 'over' : null, 'broken');
    }),
    ...last('gc-busy').map((line) => {
      const first = maxBy([round, logLinesOf('gc-busy', imported)[0]], (each) => each?.atMs ?? 0);
      const elapsedMs = Math.max(0, (line.atMs ?? 0) - (first?.atMs ?? 0));
      return tell(
        line,
        ['gc.busy', elapsedMs],
        [],
        untilRound(line),
        elapsedMs > OLD_SAFE_POINT_MS ? 'risk' : 'note',
      );
    }),
  ];
  const ageMs = (round?.atMs ?? 0) - (roundSafePointMs ?? 0);
  return [
    ...problems,
    round !== undefined &&
      makeFact(
        'note',
        ['gc.round', round.atMs ?? 0, roundSafePointMs ?? 0],
        [ageMs > OLD_SAFE_POINT_MS && problems.length === 0 && ['gc.old', ageMs]],
      ),
    ...newestLogLines('gc-lost', ['changefeed'], imported).map((line) => lost(line, imported)),
  ];
}

/**
 * Returns the finding for a changefeed whose data was garbage collected. Its log line never becomes outdated by age alone, only once the
 * checkpoint has advanced.
 */
function lost(line: LogLine, imported: ImportedCluster): ClusterFact | false {
  const code = /Err(?:GCTTLExceeded|SnapshotLostByGC|StartTsBeforeGC)/.exec(line.message)?.[0] ?? '';
  const id = line.fields['changefeed'] ?? /changefeed\(([\w/-]+)\)/.exec(line.message)?.[1] ?? '?';
  const lostToGcFact = changefeedLostToGcFact(
    id,
    code,
    tsoPhysicalMs(/(?:checkpoint|start)-ts[( ](\d+)/.exec(line.message)?.[1]),
  );
  const changefeed = imported.changefeeds.find((each) => each.id === id);
  if (changefeed?.error.includes(code) === true) return false;
  return (changefeed?.checkpointMs ?? 0) >= (line.atMs ?? Infinity)
    ? adjustFactForCheckpoints(lostToGcFact, { ...line, fields: { changefeed: id } }, imported)
    : adjustFactForLogAge(lostToGcFact, line.atMs, imported, 'lasts');
}

export function changefeedLostToGcFact(id: string, code: string, checkpointMs: number | null): ClusterFact {
  return makeFact(
    'broken',
    [code.includes('TTL') ? 'gc.feed-expired' : 'gc.feed-lost', id],
    [checkpointMs !== null && ['gc.needs', checkpointMs], ['gc.anew']],
    { symptom: 'gc' },
  );
}
