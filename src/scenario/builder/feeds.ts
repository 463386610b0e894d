import { must } from '../../base/assert.ts';
import { REDO_DEFAULTS } from '../../model/recovery.ts';
import { DEFAULT_SINK, parseSinkUri, type SinkKind, writesToTikv } from '../../model/sink-uri.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_CHANGEFEED } from '../document/defaults.ts';
import type { ChangefeedSpec, ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { runsUpstream, writesRawKeys, writesRows } from '../workloads/traits.ts';
import { RECOVERY_ZONE } from './distances.ts';
import { changed, type Edited, type Refusal, withCluster } from './refusal.ts';
import { withCommands } from './renaming.ts';

export const TARGETS = ['tikv', 'kafka', 's3', 'mysql'] as const satisfies readonly SinkKind[];
export type Target = (typeof TARGETS)[number];

/** Faster than in a real system, as the other clocks of a new scenario are. */
const REDO_LOG = { ...REDO_DEFAULTS, flushUs: 500 * US_PER_MS, metaFlushUs: 100 * US_PER_MS };
const SYNCPOINT_EVERY_US = 2 * US_PER_S;
const NO_SYNCPOINTS = {
  syncpointIntervalUs: undefined,
  syncpointAlign: undefined,
  syncpointRetentionUs: undefined,
};

export function targetOf({ sink = DEFAULT_SINK }: ChangefeedSpec): SinkKind {
  const spec = parseSinkUri(sink);
  return spec.ok ? spec.value.kind : 'blackhole';
}

/** Into the second cluster if no other changefeed writes there, else into Kafka. It brings a capture if there is none. */
export function addFeed(doc: ScenarioDoc): Edited {
  const { changefeeds, captures, clientAz } = doc.cluster;
  if (changefeeds.length >= LIMITS.changefeeds) return 'limit';
  let number = changefeeds.length + 1;
  const isTaken = (id: string): boolean =>
    changefeeds.some((feed) => feed.id === id) ||
    doc.commands.some((each) => 'changefeed' in each && each.changefeed === id);
  while (isTaken(`cf-${number}`)) number++;
  const id = `cf-${number}`;
  const added = withCluster(doc, {
    captures: captures.length === 0 ? [{ az: clientAz }] : captures,
    changefeeds: [...changefeeds, { id, ...DEFAULT_CHANGEFEED, sink: 'blackhole://' }],
  });
  const copied = setTarget(added, id, 'tikv');
  return typeof copied === 'string' ? setTarget(added, id, 'kafka') : copied;
}

export function removeFeed(doc: ScenarioDoc, id: string): Edited {
  if (isReadByViews(doc, id)) return 'views-read-it';
  const commands = doc.commands.map((each) => ('changefeed' in each && each.changefeed === id ? null : each));
  const changefeeds = doc.cluster.changefeeds.filter((feed) => feed.id !== id);
  return withSecondCluster(withCluster(withCommands(doc, commands), { changefeeds }), doc);
}

/** The protocol follows the load: Canal-JSON and CSV carry only rows of tables. */
export function setTarget(doc: ScenarioDoc, id: string, target: Target): Edited {
  const { changefeeds, recovery } = doc.cluster;
  const next = withFeed(doc, id, (feed) => {
    if (isReadByViews(doc, id)) return 'views-read-it';
    const wholeTables = target === 's3' || target === 'mysql';
    if (wholeTables && !writesOnlyRows(doc)) return 'needs-tables';
    const others = changefeeds.filter((other) => other !== feed);
    const hasRedoElsewhere = recovery === null && others.some(({ redo }) => redo !== undefined);
    if (target === 'tikv' && (hasRedoElsewhere || others.some((other) => targetOf(other) === 'tikv')))
      return 'second-cluster-taken';
    return changed(feed, {
      sink: sinkUri(target, id, writesOnlyRows(doc)),
      redo: undefined,
      bdrMode: undefined,
      ...NO_SYNCPOINTS,
      ...(wholeTables ? { spans: 1, splitKeys: undefined } : {}),
    });
  });
  return typeof next === 'string' ? next : withSecondCluster(next, doc);
}

export function setSpans(doc: ScenarioDoc, id: string, spans: number): Edited {
  return withFeed(doc, id, (feed) => {
    if (spans < 1 || spans > LIMITS.spans) return 'limit';
    const target = targetOf(feed);
    return target === 's3' || target === 'mysql' ? 'whole-tables' : { ...feed, spans };
  });
}

export function setRedo(doc: ScenarioDoc, id: string, isOn: boolean): Edited {
  return withFeed(doc, id, (feed) => {
    if (!isOn) return changed(feed, { redo: undefined });
    // A run has one downstream to recover.
    const isRecovered = targetOf(feed) === (doc.cluster.recovery === null ? 'mysql' : 'tikv');
    if (!isRecovered || feed.bdrMode === true) return 'needs-database';
    return writesOnlyRows(doc) ? { ...feed, redo: REDO_LOG } : 'needs-tables';
  });
}

export function setSyncpoints(doc: ScenarioDoc, id: string, isOn: boolean): Edited {
  return withFeed(doc, id, (feed) => {
    if (!isOn) return changed(feed, NO_SYNCPOINTS);
    if (targetOf(feed) !== 'tikv' || feed.bdrMode === true) return 'needs-second-cluster';
    return writesOnlyRows(doc) ? { ...feed, syncpointIntervalUs: SYNCPOINT_EVERY_US } : 'needs-tables';
  });
}

/** The changefeeds for the load that `doc` has just been given: all keys, from the start, in a protocol that carries them. */
export function feedsForLoad(doc: ScenarioDoc): Edited {
  const isRaw = doc.workload.some(writesRawKeys);
  const changefeeds: ChangefeedSpec[] = [];
  for (const feed of doc.cluster.changefeeds) {
    const target = targetOf(feed);
    if (isReadByViews(doc, feed.id) && !writesOnlyRows(doc)) return 'views-read-it';
    const needsTables =
      target === 's3' || target === 'mysql' || (feed.redo ?? feed.syncpointIntervalUs) !== undefined;
    if (isRaw && needsTables) return 'feed-needs-tables';
    const keepsSink = target !== 'kafka' || isReadByViews(doc, feed.id);
    changefeeds.push(
      changed(feed, {
        ...{ startKey: '', endKey: '', splitKeys: undefined, after: undefined, bdrMode: undefined },
        sink: keepsSink ? feed.sink : sinkUri(target, feed.id, writesOnlyRows(doc)),
      }),
    );
  }
  return withCluster(doc, { changefeeds });
}

/** Each changefeed has a topic, a prefix or a database of its own. */
function sinkUri(target: Target, id: string, hasRows: boolean): string | undefined {
  const name = id.toLowerCase().replaceAll('_', '-');
  const protocol = hasRows ? 'canal-json&enable-tidb-extension=true' : 'open-protocol';
  return {
    tikv: undefined,
    kafka: `kafka://kafka-1:9092/${name}?protocol=${protocol}`,
    s3: `s3://changes/${name}?protocol=csv&flush-interval=2s`,
    mysql: `mysql://root@mysql-${name.replace(/^cf-/, '')}:3306/`,
  }[target];
}

/** The second cluster comes with the first changefeed that writes to it, and goes with the last, as does the load that ran there. */
function withSecondCluster(doc: ScenarioDoc, before: ScenarioDoc): Edited {
  const needs = ({ cluster }: ScenarioDoc) =>
    cluster.changefeeds.some(({ sink }) => writesToTikv(sink ?? DEFAULT_SINK));
  const { azs, recovery, changefeeds } = doc.cluster;
  const isTwoWay = changefeeds.some(({ bdrMode }) => bdrMode === true);
  const next = { ...doc, workload: doc.workload.filter((spec) => isTwoWay || runsUpstream(spec)) };
  if (!needs(doc)) return needs(before) ? withCluster(next, { recovery: null }) : next;
  if (recovery !== null) return next;
  const hasSite = azs.some(({ id }) => id === RECOVERY_ZONE.id);
  if (!hasSite && azs.length >= LIMITS.azs) return 'limit';
  return withCluster(next, {
    azs: hasSite ? azs : [...azs, RECOVERY_ZONE],
    recovery: { stores: 1, replicas: 1, az: RECOVERY_ZONE.id },
  });
}

function withFeed(
  doc: ScenarioDoc,
  id: string,
  change: (feed: ChangefeedSpec) => ChangefeedSpec | Refusal,
): Edited {
  const { changefeeds } = doc.cluster;
  const index = changefeeds.findIndex((feed) => feed.id === id);
  const feed = change(must(changefeeds[index], `changefeed ${id}`));
  return typeof feed === 'string' ? feed : withCluster(doc, { changefeeds: changefeeds.with(index, feed) });
}

function writesOnlyRows({ workload }: ScenarioDoc): boolean {
  return workload.some(writesRows) && !workload.some(writesRawKeys);
}

function isReadByViews({ cluster }: ScenarioDoc, id: string): boolean {
  return cluster.streaming?.some(({ changefeed }) => changefeed === id) === true;
}
