import { assert, must } from '../../../src/base/assert.ts';
import type { Frame } from '../../../src/model/frame.ts';
import { processOfCapture } from '../../../src/model/ids.ts';
import { US_PER_S, type SimTime } from '../../../src/model/time.ts';
import type { TraceEvent } from '../../../src/model/trace.ts';
import type { ScenarioDoc } from '../../../src/scenario/document/document.ts';
import { Rig, us, type Planned } from '../rig.ts';
import { keyOf, TABLES, type TicdcExperiment } from './experiments.ts';

/** The observations of a run from which the figures are computed. All times are seconds from the experiment's start. */
export interface TicdcRun {
  readonly experiment: TicdcExperiment;
  /** Each status that the owner saved, with the time of its checkpoint. */
  readonly statuses: { readonly at: number; readonly physical: number; readonly state: string }[];
  /** The clients' transactions. `endedAt` is Infinity for one that never ended. */
  readonly writes: { at: number; endedAt: number; hasFailed: boolean }[];
  readonly arrivals: { readonly at: number; readonly table: string }[];
  readonly elections: number[];
  /** By process, when it first lost a session. */
  readonly lostSessions: Map<string, number>;
  /** The processes that ended although no step stopped them. */
  readonly exits: string[];
  /** The role of the capture that has each table at the end. A table that is being moved is listed for both captures. */
  readonly holders: string[];
}

/** The second of the run at which the tables are moved to the captures that they had in the real cluster. */
const ARRANGED_AT = 8;

function documentOf({ end, isIdle, hasHalves }: TicdcExperiment, seed: number, zero: number): object {
  const starts = [...TABLES.map(({ name }) => keyOf(name)), ...(hasHalves ? [keyOf('tf', 5)] : [])];
  // Store 1 leads the Regions before and after the tables, and so that of the DDL jobs.
  const leaders = [1, ...TABLES.map(({ store }) => store), ...(hasHalves ? [3] : []), 1];
  return {
    v: 2,
    id: 'real-ticdc',
    seed,
    untilUs: us(zero + end),
    cluster: {
      pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] },
      etcd: null,
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      splitKeys: [...starts, 't998_r0'],
      regions: leaders.map((leader) => ({ voters: [1, 2, 3], leader })),
      tables: TABLES.map(({ name }) => ({ name })),
      changefeeds: [
        {
          id: 'cf-1',
          startKey: 't1_r0',
          filter: ['bank.*', '!bank.accounts'],
          sink: 'mysql://root@mysql-1:3306/',
        },
      ],
    },
    config: { pd: { schedulers: ['joint-state-checker'] } },
    workload: TABLES.map(({ name }) => ({
      kind: 'journal',
      id: name,
      threads: 1,
      tables: [`bank.${name}`],
      thinkUs: us(0.5),
      mode: 'optimistic',
      deletePercent: 0,
      reloadUs: us(22.5),
      lockTtlMs: 3_000,
      ...(isIdle && { endAtUs: us(zero) }),
    })),
  };
}

function rolesOf({ pd, captures, regions }: Frame): Record<string, string | number | undefined> {
  const followers = pd.filter(({ leader, cluster }) => !leader && cluster === 'upstream');
  const regionAt = (key: string) => regions.find(({ startWords }) => startWords === key)?.id;
  return {
    owner: captures.find(({ owner }) => owner)?.process,
    worker: captures.find(({ owner }) => !owner)?.process,
    'pd-leader': pd.find(({ leader }) => leader)?.process,
    'pd-follower': followers[0]?.process,
    'pd-third': followers[1]?.process,
    tf: regionAt(keyOf('tf')),
    'tf-half': regionAt(keyOf('tf', 5)),
  };
}

/** Returns the tables whose leader or capture is not the one that they had in the real cluster. */
function misplacedTables(frame: Frame) {
  const roles = rolesOf(frame);
  return TABLES.filter(({ name, store, capture }) => {
    const isTable = ({ startWords }: { startWords: string }) => startWords === keyOf(name);
    const span = frame.captures.find(({ process }) => process === roles[capture])?.spans.find(isTable);
    return frame.regions.find(isTable)?.leader !== store || span?.tableState !== 'Replicating';
  });
}

function observer(run: TicdcRun, rig: Rig): (at: number, event: TraceEvent) => void {
  const open = new Map<number, TicdcRun['writes'][number]>();
  // Record only a process's first loss of its session: etcd's expiry and the capture's own giving up can come in either order.
  const lose = (process: string, at: number) =>
    run.lostSessions.set(process, run.lostSessions.get(process) ?? at);
  return (at, event) => {
    if (event.kind === 'txn.begun' && event.says?.[0] === 'journal.write') {
      const write = { at, endedAt: Infinity, hasFailed: false };
      open.set(event.request, write);
      run.writes.push(write);
    } else if (
      event.kind === 'txn.committed' ||
      event.kind === 'txn.aborted' ||
      event.kind === 'txn.unknown'
    ) {
      // A transaction is traced only once it has its start ts, but its latency includes the wait for that.
      const began = 'latencyUs' in event && { at: at - event.latencyUs / US_PER_S };
      Object.assign(
        open.get(event.request) ?? {},
        { endedAt: at, hasFailed: event.kind !== 'txn.committed' },
        began,
      );
    } else if (event.kind === 'sql.committed') {
      for (const { name: table } of TABLES)
        if (event.texts.some((text) => text.includes(`\`${table}\``))) run.arrivals.push({ at, table });
    } else if (event.kind === 'changefeed.persisted')
      run.statuses.push({ at, physical: rig.physicalOf(event.checkpoint), state: event.state });
    else if (event.kind === 'owner.elected' && at >= 0) run.elections.push(at);
    else if (event.kind === 'etcd.lease-expired' && event.owner.startsWith('capture')) lose(event.owner, at);
    else if (event.kind === 'capture.session-lost') lose(event.process, at);
    else if (event.kind === 'process.crashed' && event.panic !== undefined) run.exits.push(event.process);
  };
}

/**
 * What is needed to replay an experiment: its scenario with all commands, the time of its remedy, and the capture that was not the owner.
 */
interface Replay {
  readonly scenario: ScenarioDoc;
  readonly remedyAt: SimTime;
  readonly worker: string;
}

export function playTicdc(experiment: TicdcExperiment, seed: number): TicdcRun & { replay: Replay } {
  // Simulated timers all start at 0, so each seed starts the experiment at another phase of the ticks, leases and 10 s quorum checks.
  const zero = 16.037 + 2.2 * (seed - 1);
  const rig = new Rig(documentOf(experiment, seed, zero), zero);
  const { engine } = rig;
  const run: TicdcRun = {
    experiment,
    statuses: [],
    writes: [],
    arrivals: [],
    elections: [],
    lostSessions: new Map(),
    exits: [],
    holders: [],
  };
  const observe = observer(run, rig);
  engine.observe({ onRecord: ({ at, event }) => observe(at / US_PER_S - zero, event) });
  let roles: ReturnType<typeof rolesOf> = {};
  const act = (line: string) =>
    rig.act(line.replaceAll(/<(.+?)>/g, (_, role: string) => String(must(roles[role], role))));
  const arrange = () => {
    roles = rolesOf(engine.frame());
    for (const { name, capture } of misplacedTables(engine.frame()))
      act(`moveSpan changefeed=cf-1 key=${keyOf(name)} to=<${capture}>`);
  };
  rig.play([
    [ARRANGED_AT - zero, arrange],
    [0, () => assert(misplacedTables(engine.frame()).length === 0, 'every table is in its place')],
    ...experiment.steps.map(([at, action]): Planned => [at, () => act(action)]),
  ]);
  for (const { primary, secondary } of engine.frame().changefeeds[0]?.spans ?? [])
    for (const capture of [primary, secondary])
      if (capture !== null)
        run.holders.push(processOfCapture(capture) === roles['owner'] ? 'owner' : 'worker');
  const remedyAt = us(zero + (experiment.from ?? 0));
  return { ...run, replay: { scenario: engine.doc, remedyAt, worker: String(roles['worker']) } };
}
