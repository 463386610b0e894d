import { logLinesOf, newestLogLines } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxBy } from '../lists.ts';
import type { LogLine } from '../read/parsed-text.ts';
import { tsoAgeMs, SECOND } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { adjustFactForLogAge, adjustFactForCheckpoints } from './log-age.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** The lag from which TiCDC considers a table slow. */
export const SLOW_TABLE_LAG_MS = 30 * SECOND;

export const changefeedPhraseOfLogLine = ({ fields: { changefeed } }: LogLine): Sentence | false =>
  changefeed !== undefined && ['lag.of', changefeed];

/**
 * Returns a function that finds the table of a log line. TiCDC's new architecture names the table only in the lines of its event store, so
 * other lines are joined to those by subscription id.
 */
export function logLineTableFinder(imported: ImportedCluster): (line: LogLine) => string | undefined {
  const tables = new Map(
    logLinesOf('late-table', imported).map(({ fields }) => [fields['subid'], fields['tableid']]),
  );
  return ({ fields: { tableid, subid } }) => tableid ?? (subid === undefined ? undefined : tables.get(subid));
}

/** Returns facts on what TiCDC's log says it is waiting for, other than a Region. */
export function cdcWaitFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const tableOf = logLineTableFinder(imported);
  const each = (
    kind: LogLine['kind'],
    keys: readonly string[],
    say: (line: LogLine) => ClusterFact | false,
  ) =>
    newestLogLines(kind, keys, imported).map((line) => adjustFactForCheckpoints(say(line), line, imported));
  const unresolvedSubIds = new Set(logLinesOf('unresolved', imported).map(({ fields }) => fields['subid']));
  const checkpointLagFact = (says: (line: LogLine) => Sentence) => (line: LogLine) => {
    const checkpointLagMs = tsoAgeMs(line.fields['checkpointts'], line.atMs);
    return makeFact('risk', says(line), [
      checkpointLagMs !== null && ['wait.behind', checkpointLagMs],
      changefeedPhraseOfLogLine(line),
    ]);
  };
  const memory = logLinesOf('memory', imported).at(-1);
  return [
    ...each('dispatcher', ['changefeed', 'tableid'], dispatcher),
    ...each('late-table', ['subid', 'tableid'], ({ fields, atMs }) => {
      const resolvedLagMs = tsoAgeMs(fields['resolvedts'], atMs) ?? 0;
      const says: Sentence = ['wait.table', fields['tableid'] ?? '?', resolvedLagMs];
      const pullerNote: Sentence | false = !unresolvedSubIds.has(fields['subid']) && ['lag.puller'];
      return (
        resolvedLagMs >= SLOW_TABLE_LAG_MS &&
        makeFact('broken', says, [pullerNote], { symptom: 'unresolved' })
      );
    }),
    ...each('subscriptions', [], ({ fields }) => {
      const count = Number(fields['uninitializedcount']);
      return count > 0 && makeFact('note', ['wait.scans', count], [], { symptom: 'scans' });
    }),
    ...each('ddl-wait', ['changefeed'], (line) => {
      const resolvedLagMs = tsoAgeMs(line.fields['resolvedts'], line.atMs);
      const details: ConditionalList<Sentence> = [['wait.ddl-why'], changefeedPhraseOfLogLine(line)];
      return (
        resolvedLagMs !== null &&
        makeFact(
          resolvedLagMs > SLOW_TABLE_LAG_MS ? 'broken' : 'note',
          ['wait.ddl', resolvedLagMs],
          details,
          { symptom: 'ddl' },
        )
      );
    }),
    ...each('barrier', ['changefeed'], barrier),
    ...each('holes', ['changefeed', 'subid', 'tableid'], (line) =>
      makeFact(
        'risk',
        ['wait.holes', tableOf(line) ?? ''],
        [['wait.holes-why'], changefeedPhraseOfLogLine(line)],
        {
          symptom: 'scans',
        },
      ),
    ),
    ...each(
      'unscheduled',
      ['changefeed'],
      checkpointLagFact(({ fields }) => ['wait.unscheduled', fields['tableid'] ?? '']),
    ),
    ...each(
      'no-heartbeat',
      ['changefeed'],
      checkpointLagFact(() => ['wait.heartbeat']),
    ),
    ...each(
      'no-bootstrap',
      ['changefeed'],
      checkpointLagFact(() => ['wait.bootstrap']),
    ),
    memory !== undefined &&
      adjustFactForLogAge(
        makeFact(memory.message.includes('pause') ? 'risk' : 'note', [
          'wait.memory',
          memory.message.includes('pause'),
        ]),
        memory.atMs,
        imported,
      ),
  ];
}

/**
 * Returns the fact on which stage delays a slow dispatcher. Changes pass from the log puller through the event service to the dispatcher,
 * which writes them.
 */
function dispatcher(line: LogLine): ClusterFact | false {
  const { fields, atMs } = line;
  const [ms = null, sent = null, received = null] = [
    'checkpointts',
    'sentresolvedts',
    'receivedresolvedts',
  ].map((name) => tsoAgeMs(fields[name], atMs));
  if (ms === null || sent === null || received === null) return false;
  const lagByStage = { puller: received, 'event service': sent - received, sink: ms - sent };
  const slowestStage =
    maxBy(['puller', 'event service', 'sink'] as const, (each) => lagByStage[each]) ?? 'sink';
  return makeFact(
    'broken',
    ['lag.stage', fields['tableid'] ?? '?', ms, slowestStage, lagByStage[slowestStage]],
    [
      slowestStage === 'event service' ? ['wait.event-service'] : [`lag.${slowestStage}`],
      changefeedPhraseOfLogLine(line),
    ],
    { symptom: slowestStage === 'puller' ? 'unresolved' : 'sink' },
  );
}

/**
 * Returns the finding about a DDL job or syncpoint that TiCDC is waiting for. One dispatcher writes it, once all affected dispatchers have
 * reached it.
 */
function barrier(line: LogLine): ClusterFact | false {
  const { fields, atMs } = line;
  const commitAgeMs = tsoAgeMs(fields['committs'], atMs);
  if (commitAgeMs === null) return false;
  const step = barrierStep(line);
  return makeFact(
    commitAgeMs > SLOW_TABLE_LAG_MS ? 'broken' : 'note',
    ['wait.barrier', fields['issyncpoint'] === 'true', commitAgeMs],
    [step !== null && [`wait.${step}`], changefeedPhraseOfLogLine(line)],
    { symptom: 'ddl' },
  );
}

function barrierStep({ fields }: LogLine): 'reach' | 'write' | 'pass' | null {
  const { selected, writerdispatcheradvanced: written } = fields;
  if (selected === 'false') return 'reach';
  if (written === 'false') return 'write';
  return written === 'true' ? 'pass' : null;
}
