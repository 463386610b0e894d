// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TEST_ALL } from '../../../tests/matrix.ts';
import { ACTION_KINDS } from '../../model/actions/index.ts';
import type { Action, ActionKind } from '../../model/command.ts';
import type { EventOf, TraceKind } from '../../model/trace.ts';
import type { Engine } from '../api.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../recovery/testing.ts';

/** Every kind of command is given while owners, PD and etcd die. The trace or PD shows whether the command took effect. */

const GIVEN_US = 3_500_000;
const UNTIL_S = 14;

interface Seen {
  readonly engine: Engine;
  /** True if a matching record was traced at or after the command. */
  readonly has: <K extends TraceKind>(kind: K, fits?: (event: EventOf<K>) => boolean) => boolean;
}

interface Case {
  readonly line: string;
  /** Whether the command took effect; null if that cannot be determined because PD is gone. */
  readonly happened: (seen: Seen) => boolean | null;
  /** A preparatory command, given at 2.5 s while the cluster is healthy. */
  readonly before?: string;
  readonly story?: string;
}

const traced = (line: string, kind: TraceKind, more: Partial<Case> = {}): Case => ({
  line,
  happened: ({ has }) => has(kind),
  ...more,
});
const answered = (line: string): Case => traced(line, 'client.answered');
const persisted = (line: string, changefeed: string, state: string, before?: string): Case => ({
  line,
  ...(before === undefined ? {} : { before }),
  happened: ({ has }) =>
    has('changefeed.persisted', (event) => event.changefeed === changefeed && event.state === state),
});
const leavesStore3 = (line: string): Case => ({
  line,
  happened: ({ has }) => has('region.updated', ({ region, stores }) => region === 1 && !stores.includes(3)),
});
/** A case whose effect is a PD setting, detected by PD refusing `probe` with `reason`. */
const known = (line: string, probe: Action, reason: string, before?: string): Case => ({
  line,
  ...(before === undefined ? {} : { before }),
  happened({ engine }) {
    const [refusal = ''] = engine.impossible(probe) ?? [];
    return ['no.pd-leader', 'no.pd-majority', 'no.process-health'].includes(refusal)
      ? null
      : refusal === reason;
  },
});
const toProcess = (
  line: string,
  kind: `process.${'started' | 'crashed' | 'paused' | 'resumed'}`,
  before?: string,
): Case => ({
  line,
  ...(before === undefined ? {} : { before }),
  happened: ({ has }) => has(kind, ({ process }) => process === 'store-3'),
});
const PAUSE = 'pauseChangefeed changefeed=cf-1';
const FAULT = 'fault id=f fault=slow-disk process=store-3 addUs=1ms';

/** The test case of each action; null if the action takes full effect at once, or needs a cluster that is already dead. */
const CASES: Readonly<Record<ActionKind, Case | null>> = {
  splitRegion: traced('splitRegion region=1 key=g', 'region.updated'),
  mergeRegion: traced('mergeRegion region=1', 'region.merge-committed'),
  transferLeader: {
    line: 'transferLeader region=1 store=2',
    happened: ({ has }) =>
      has('raft.role-changed', ({ region, store, role }) => region === 1 && store === 2 && role === 'leader'),
  },
  addPeer: {
    line: 'addPeer region=1 store=4',
    happened: ({ engine }) =>
      engine.frame().peers.some(({ region, store, learner }) => region === 1 && store === 4 && !learner),
  },
  removePeer: leavesStore3('removePeer region=1 store=3'),
  movePeer: leavesStore3('movePeer region=1 from=3 to=4'),
  removeOperator: null,
  labelStore: known(
    'labelStore store=3 zone=az-1',
    { do: 'labelStore', store: 3, zone: 'az-1' },
    'no.label-change',
  ),
  pdScheduler: known(
    'pdScheduler name=evict-slow-store state=on',
    { do: 'pdScheduler', name: 'evict-slow-store', state: 'on' },
    'no.scheduler-change',
  ),
  placeLeaders: known(
    'placeLeaders az=az-1 where=in',
    { do: 'placeLeaders', az: 'az-1', where: 'in' },
    'no.leader-zone-change',
  ),
  pdConfig: known('pdConfig name=max-replicas value=4', { do: 'deleteStore', store: 4 }, 'no.stores-left'),
  deleteStore: known('deleteStore store=3', { do: 'deleteStore', store: 3 }, 'no.store-stays'),
  cancelDeleteStore: known(
    'cancelDeleteStore store=3',
    { do: 'cancelDeleteStore', store: 3 },
    'no.store-leaves',
    'deleteStore store=3',
  ),
  addStore: {
    line: 'addStore az=az-2',
    happened: ({ has }) => has('process.started', ({ process }) => process === 'store-5'),
  },
  evictLeader: known('evictLeader store=2', { do: 'evictLeader', store: 2 }, 'no.eviction-twice'),
  rollingRestart: {
    line: 'rollingRestart',
    happened: ({ has }) => has('process.started', ({ process }) => process === 'store-4'),
  },
  storeConfig: null,
  removeFailedStores: null,
  loseDisk: toProcess('loseDisk store=3', 'process.crashed'),
  kill: toProcess('kill process=store-3', 'process.crashed'),
  terminate: toProcess('terminate process=store-3', 'process.crashed'),
  restart: toProcess('restart process=store-3', 'process.started', 'kill process=store-3'),
  pause: toProcess('pause process=store-3', 'process.paused'),
  resume: toProcess('resume process=store-3', 'process.resumed', 'pause process=store-3'),
  killAz: null,
  restartAz: null,
  put: answered('put key=g value=1'),
  delete: answered('delete key=g'),
  get: answered('get key=g'),
  cas: answered('cas key=g value=1'),
  batchPut: answered('batchPut pairs="a=1,x=2"'),
  batchGet: answered('batchGet keys=a,x'),
  batchDelete: answered('batchDelete keys=a,x'),
  scan: answered('scan'),
  createChangefeed: {
    line: 'createChangefeed changefeed=cf-2 sink=blackhole://',
    happened: ({ has }) => has('changefeed.writes-to', ({ changefeed }) => changefeed === 'cf-2'),
  },
  pauseChangefeed: persisted(PAUSE, 'cf-1', 'stopped'),
  resumeChangefeed: persisted('resumeChangefeed changefeed=cf-1', 'cf-1', 'normal', PAUSE),
  removeChangefeed: {
    line: 'removeChangefeed changefeed=cf-1',
    happened: ({ has }) => has('changefeed.state-changed', ({ state }) => state === 'removed'),
  },
  updateChangefeed: traced(
    'updateChangefeed changefeed=cf-1 sink=mysql://root@mysql-2:3306/',
    'changefeed.writes-to',
    { before: PAUSE },
  ),
  splitSpans: traced('splitSpans changefeed=cf-1 key=t1_r5', 'changefeed.writes-to'),
  moveSpan: {
    line: 'moveSpan changefeed=cf-1 key=t1_r0 to=capture-c',
    happened: ({ has }) =>
      has(
        'span.state-changed',
        ({ span, primary }) => span.startsWith('[t1_r0') && primary?.startsWith('capture-c') === true,
      ),
  },
  drainCapture: {
    line: 'drainCapture process=capture-c',
    happened: ({ engine }) => engine.frame().captures.some(({ drained }) => drained),
  },
  addCapture: {
    line: 'addCapture az=az-2',
    happened: ({ has }) => has('process.started', ({ process }) => process === 'capture-d'),
  },
  resignOwner: null,
  resignPd: null,
  fault: traced(FAULT, 'fault.began'),
  heal: traced('heal id=f', 'fault.healed', { before: FAULT }),
  reroll: null,
  continueRun: null,
  setLoad: null,
  hotRegion: null,
  expectRecovery: null,
  dropMessage: null,
  delayMessage: null,
  duplicateMessage: null,
  disaster: null,
  recover: null,
  redoMeta: null,
  switchover: traced('switchover', 'recovery.served', { story: 'dr-switchover' }),
  backup: traced('backup storage=s3://backup/a', 'backup.ended', { story: 'br-restore-then-follow' }),
  restore: null,
  sql: traced('sql text="SELECT * FROM total"', 'stream.answered', { story: 'nemesis-streaming' }),
  slowView: null,
  failActor: null,
  failUpload: null,
  unregisterNode: null,
  failCommit: null,
  read: null,
  setReads: null,
  txnBegin: null,
  txnUpdate: null,
  txnCommit: null,
  txnRollback: null,
  ddl: traced('ddl op=addColumn table=journal column=fee default=0', 'ddl.done'),
};

const STORES = ['az-1', 'az-2', 'az-3', 'az-3'].map((az) => ({ az }));
const THREE = { az: 'az-1', otherAzs: ['az-2', 'az-3'] };
const CLUSTER = [
  `cluster.stores=${JSON.stringify(STORES)}`,
  `cluster.captures=${JSON.stringify(STORES.slice(0, 3))}`,
  'workload[0].thinkUs=1s',
  'workload[1].thinkUs=1s',
];
const LAYOUTS = {
  'one PD': [],
  'three PDs and etcd apart': [`cluster.pd=${JSON.stringify(THREE)}`],
  'three PDs': [`cluster.pd=${JSON.stringify(THREE)}`, 'cluster.etcd=null'],
};

/** The process that has each role at the start. */
const FIRST = { 'cdc-owner': 'capture-a', 'pd-leader': 'pd-1', 'etcd-1': 'etcd-1' };

const deaths = fc.array(
  fc.record({
    who: fc.constantFrom('cdc-owner', 'pd-leader', 'etcd-1'),
    // A crash matters most within one message or tick of the command.
    afterUs: fc.oneof(fc.integer({ min: -1_000, max: 3_000 }), fc.integer({ min: -500_000, max: 200_000 })),
    downMs: fc.constantFrom(20, 700, 4_000, Infinity),
  }),
  { minLength: 1, maxLength: 3 },
);

test.each(ACTION_KINDS.flatMap((kind) => (CASES[kind] === null ? [] : [[kind, CASES[kind]] as const])))(
  '%s takes effect, is refused, or is named as not carried out',
  async (kind, { line, happened, before, story }) => {
    const property = fc.property(fc.constantFrom(...Object.values(LAYOUTS)), deaths, (layout, dying) => {
      const script = [
        ...(before === undefined ? [] : [`at=2500ms ${before}`]),
        `at=${GIVEN_US}us ${line}`,
        ...dying.flatMap(({ who, afterUs, downMs }) => {
          const at = GIVEN_US + afterUs;
          const restarts =
            downMs === Infinity ? [] : [`at=${at + downMs * 1_000}us restart process=${FIRST[who]}`];
          return [`at=${at}us kill process=${who}`, ...restarts];
        }),
      ];
      const base = storyVariantOf(
        story ?? 'ddl-lost-alter',
        script,
        story === undefined ? [...CLUSTER, ...layout] : [],
      );
      const run = new QueryableTestRun(
        { ...base, untilUs: UNTIL_S * SECOND_US, stopWhenDrained: false },
        UNTIL_S,
      );
      const { engine } = run;
      const command = base.commands.findIndex((each) => each.at === GIVEN_US && each.do === kind);
      const has: Seen['has'] = (traceKind, fits = () => true) =>
        run.all(traceKind).some((event) => event.at >= GIVEN_US && fits(event));
      const { outcome, warnings } = engine.report();
      const isRefused = engine.refusals.some(({ id }) => id === `c${command + 1}`);
      const isNamed =
        outcome.notCarriedOut.some((each) => each.command === command) ||
        outcome.notJudged.some(({ why }) => why === 'recovery');

      expect(run.violated).toEqual([]);
      if (isRefused) return;
      expect(isNamed, warnings.join('\n')).toBe(!(happened({ engine, has }) ?? !isNamed));
      expect(warnings.some((each) => /not (been )?executed|recovery/.test(each)) || !isNamed).toBe(true);
    });
    await fc.assert(property, { numRuns: TEST_ALL ? 6 : 1, endOnFailure: true });
  },
);
