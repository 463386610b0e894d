import type { Action } from '../../model/command.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isRecordKey, DDL_JOB_TABLE_ID, recordKey } from '../../model/record-key.ts';
import { rangesOverlap } from '../../model/region.ts';
import { ignoredParameters, whySinkUriRefused } from '../../model/sink-advice.ts';
import { parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import type { SimTime } from '../../model/time.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import { writesRawKeys, writesRows } from '../workloads/traits.ts';
import type { ScenarioDoc } from './document.ts';

interface Changefeed {
  readonly changefeed: string;
  readonly sink?: string;
  readonly startKey?: string;
  readonly endKey?: string;
}

/** Matches the changefeed ids that TiCDC accepts (tiflow: cdc/model/changefeed.go, ValidateChangefeedID). */
export const TICDC_ID = /^[a-z\d]+(?:-[a-z\d]+)*$/i;

/** Returns why the sink that an action names at time `at` cannot work; null if it can, and for an action without a sink. */
export function whySinkIsUnfit(action: Action, at: SimTime, scenario: ScenarioDoc): string | null {
  if (action.do !== 'createChangefeed' && action.do !== 'updateChangefeed') return null;
  const earlierChangefeeds = changefeedsOf(
    scenario,
    scenario.commands.filter((command) => command.at <= at),
  );
  const changefeed = withRange(action, earlierChangefeeds);
  return whyNotCarried(changefeed, scenario) ?? whyTooManyPartitions(changefeed, earlierChangefeeds);
}

/** Returns warnings about the sinks of a document and of its first `executed` commands. */
export function sinkWarnings(scenario: ScenarioDoc, executed: number): readonly string[] {
  const changefeeds = changefeedsOf(scenario, scenario.commands.slice(0, executed));
  // Collect only the document's invalid changefeed ids. One in a command gets a separate warning, since it would be refused as a new
  // action.
  const ids = new Set(scenario.cluster.changefeeds.map(({ id }) => id).filter((id) => !TICDC_ID.test(id)));
  const ofSinks = changefeeds.flatMap((changefeed, i) => {
    if (changefeed.sink === undefined) return [];
    const refusalReason =
      whySinkUriRefused(changefeed.sink) ?? whyTooManyPartitions(changefeed, changefeeds.slice(0, i));
    const remarks = [
      whyNotCarried(changefeed, scenario),
      ignoredParameters(changefeed.sink),
      refusalReason === null ? null : `TiCDC would reject it: ${refusalReason}`,
    ];
    return remarks.flatMap((remark) =>
      remark === null ? [] : [`the sink of ${changefeed.changefeed}: ${remark}`],
    );
  });
  return [
    ...ofSinks,
    ...[...ids].map(
      (id) => `TiCDC would reject the ID ${id}: it accepts only letters and digits, joined by hyphens`,
    ),
  ];
}

/** Returns one entry for each creation or update of a changefeed, in order. */
function changefeedsOf({ cluster }: ScenarioDoc, commands: readonly Action[]): readonly Changefeed[] {
  const changefeeds: Changefeed[] = cluster.changefeeds.map((changefeed) => ({
    ...changefeed,
    changefeed: changefeed.id,
  }));
  for (const command of commands)
    if (command.do === 'createChangefeed' || command.do === 'updateChangefeed')
      changefeeds.push(withRange(command, changefeeds));
  return changefeeds;
}

/** Gives an update action the key range that its changefeed already has. */
function withRange(action: Changefeed & Pick<Action, 'do'>, earlier: readonly Changefeed[]): Changefeed {
  if (action.do !== 'updateChangefeed') return action;
  const { startKey = '', endKey = '' } =
    earlier.findLast((changefeed) => changefeed.changefeed === action.changefeed) ?? {};
  return { ...action, startKey, endKey };
}

/** Returns why a changefeed's format cannot carry what the workloads write in its range; null if it can. */
export function whyNotCarried(
  { sink = '', startKey = '', endKey = '' }: Omit<Changefeed, 'changefeed'>,
  { workload, cluster }: ScenarioDoc,
): string | null {
  const spec = parseSinkUri(sink);
  if (!spec.ok || spec.value.kind === 'blackhole' || takesRawKeys(spec.value)) return null;
  const encodeRange = (start: string, end: string) => ({
    startKey: start === '' ? '' : encodeRawKey(start),
    endKey: end === '' ? '' : encodeRawKey(end),
  });
  const first = recordKey(ACCOUNTS_TABLE.id, 0);
  const table = encodeRange(
    first,
    recordKey(cluster.tables === undefined ? ACCOUNTS_TABLE.id + 1 : DDL_JOB_TABLE_ID, 0),
  );
  const advice = 'raw keys need tikv:// or kafka:// with protocol=open-protocol';
  if (!workload.some(writesRows) || !rangesOverlap(table, encodeRange(startKey, endKey)))
    return `this format supports only tables, and the changefeed has none; ${advice}`;
  // All raw keys sort before all table keys.
  return workload.some(writesRawKeys) && !isRecordKey(startKey)
    ? `this format supports only tables, and the changefeed's range has raw keys too; startKey=${first} excludes them, and ${advice}`
    : null;
}

/**
 * Returns an error if a Kafka sink asks for more partitions than its topic has. The first changefeed that names a topic creates it (tiflow:
 * pkg/sink/kafka/options.go).
 */
function whyTooManyPartitions(changefeed: Changefeed, earlier: readonly Changefeed[]): string | null {
  const [mine, ...others] = [changefeed, ...earlier].map(({ sink = '' }) => {
    const spec = parseSinkUri(sink);
    return spec.ok && spec.value.kind === 'kafka' ? spec.value : null;
  });
  if (mine?.partitionsGiven !== true) return null;
  const { partitions } =
    others.find((other) => other?.server === mine.server && other.topic === mine.topic) ?? mine;
  return mine.partitions > partitions
    ? `CDC:ErrKafkaInvalidPartitionNum: partition-num is ${mine.partitions}, and the topic has ${partitions} partitions`
    : null;
}
