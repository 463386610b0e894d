import { must } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import type { StreamRow } from '../../../model/streaming/rows.ts';
import { DEFAULT_VIEW, QUERY_POLICIES, COMMIT_SCOPES } from '../../../model/streaming/spec.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { Frame } from '../../../model/frame.ts';

/** A view that takes longer than this per row is sped up during healing. */
const HEALTHY_ROW_US = US_PER_MS;

/** Each time the nemesis acts against streaming clusters, each broker and capture crashes with a chance of one in this many. */
const CHANGEFEED_CRASH_ONE_IN = 40;

/**
 * Draws random faults and operations for each streaming cluster, and occasionally for their changefeed. The nemesis's general draws, which
 * pick among all processes, would seldom hit these.
 */
export function drawStreamingFaults({ streams, processes }: Frame, rng: Rng): readonly Action[] {
  if (streams.length === 0) return [];
  const crashCandidates = processes.filter(
    ({ kind }) => (kind === 'broker' || kind === 'capture') && rng.below(CHANGEFEED_CRASH_ONE_IN) === 0,
  );
  return [
    ...streams.flatMap((row) => clusterFault(row, streams.length === 1, rng)),
    ...crashCandidates.flatMap(({ id: process }): Action[] => [
      { do: 'kill', process },
      { do: 'restart', process },
    ]),
  ];
}

/** Draws random actions against one streaming cluster. Clusters side by side keep their checkpoint scopes, since they exist to be compared. */
function clusterFault(
  { id: stream, views, processes }: StreamRow,
  isAlone: boolean,
  rng: Rng,
): readonly Action[] {
  const pickOne = <T>(all: readonly T[]): T => must(all[rng.below(all.length)], 'choice');
  const sql = (text: string): Action => ({ do: 'sql', text, stream });
  const absentProcess = processes.find(({ health }) => health !== 'up');
  if (absentProcess !== undefined && rng.below(3) > 0)
    return [{ do: absentProcess.health === 'down' ? 'restart' : 'resume', process: absentProcess.id }];
  if (views.length === 0) return [];
  const { name: view, process } = pickOne(views);
  // Select from a random view, in `bank` or another database. If the view lacks the column, the statement fails, as it would for a real
  // user.
  const drawSourceName = () => pickOne(views).name.replace(/^\w+$/, 'bank.$&');
  const query = () =>
    pickOne([
      `SELECT * FROM ${drawSourceName()}`,
      `SELECT balance, count(*) AS n FROM ${drawSourceName()} WHERE balance >= 95 GROUP BY balance`,
      `SELECT a.balance FROM ${drawSourceName()} a JOIN ${drawSourceName()} b ON a.balance = b.balance`,
    ]);
  const drawCreateView = () => {
    const options = `node = ${process.slice(process.lastIndexOf('-') + 1)}, row_cost = '${pickOne([1, 10, 80])}ms'`;
    return [
      sql(
        `CREATE MATERIALIZED VIEW ${pickOne(['bank', 'bank', 'audit'])}.v${rng.below(3)} WITH (${options}) AS ${rng.below(8) === 0 ? 'SELECT * FROM feed' : query()}`,
      ),
    ];
  };
  const drawReadActions = () => [sql(`SET query_policy = '${pickOne(QUERY_POLICIES)}'`), sql(query())];
  const settings = [
    `barrier_interval_ms = ${pickOne([200, 500, 1_000])}`,
    `checkpoint_frequency = ${pickOne([1, 2, 3])}`,
    `in_flight_barrier_nums = ${pickOne([1, 3, 100])}`,
    `max_lag_epochs = ${pickOne([0, 1, 2])}`,
    `isolation = ${pickOne(['on', 'off'])}`,
  ];
  const [from, to] = [pickOne(processes).id, process];
  return pickOne<() => readonly Action[]>([
    drawCreateView,
    drawCreateView,
    drawReadActions,
    drawReadActions,
    () => [sql(`DROP MATERIALIZED VIEW ${view}${rng.below(4) === 0 ? ' CASCADE' : ''}`)],
    () => [sql(`ALTER SYSTEM SET ${pickOne(settings)}`)],
    () => [sql(`ALTER SYSTEM SET ${isAlone ? `scope = ${pickOne(COMMIT_SCOPES)}` : pickOne(settings)}`)],
    () => [sql(pickOne(['FLUSH', 'RECOVER', 'SHOW JOBS']))],
    () => [{ do: 'slowView', view, rowUs: pickOne([5, 30, 150]) * US_PER_MS, stream }],
    () => [{ do: 'failActor', view, stream }],
    () => [
      pickOne<Action>([
        { do: 'failUpload', process },
        { do: 'failCommit', stream },
        { do: 'unregisterNode', process },
      ]),
    ],
    () => [{ do: pickOne(['kill', 'kill', 'pause'] as const), process: from }],
    () => [
      {
        do: 'fault',
        id: `${stream}-link`,
        fault: pickOne(['cut-link', 'lossy-link', 'slow-link']),
        with: { from, to },
      },
    ],
    () => [{ do: 'heal', id: `${stream}-link` }],
  ])();
}

export function streamingRepairActions({ id: stream, views }: StreamRow): readonly Action[] {
  return views
    .filter(({ rowUs }) => rowUs > HEALTHY_ROW_US)
    .map(({ name }) => ({ do: 'slowView', view: name, rowUs: DEFAULT_VIEW.rowUs, stream }));
}
