import { assert, must } from '../../../src/base/assert.ts';
import { parseRecordKey } from '../../../src/model/record-key.ts';
import { TS_ZERO } from '../../../src/model/ts.ts';
import { unique } from '../figure.ts';
import { clusterOfStory, Rig, us, type Planned } from '../rig.ts';
import type { TxnExperiment } from './experiments.ts';
import { Observer } from './observe.ts';
import { TxnRun } from './run.ts';
import { ACCOUNTS, BALANCE, GC_LIFE_S, type Step } from './steps.ts';

/** The store that leads each Region, by its first account. */
const LEADERS = new Map([
  [0, 2],
  [120, 3],
  [240, 1],
]);

const keyOf = (account: number) => `t1_r${account}`;

/** Returns the names of the clients that write. Without a bank workload, an extra client `setup` creates the accounts. */
function writersOf(steps: readonly Step[]): string[] {
  const names = unique(steps.flatMap((step) => (step.do === 'bank' || step.do === 'begin' ? step.who : [])));
  return steps.some((step) => step.do === 'bank') ? names : ['setup', ...names];
}

const readersOf = (steps: readonly Step[]) =>
  unique(['r', ...steps.flatMap((step) => (step.do === 'read' ? step.who : []))]);

function workloadOf(steps: readonly Step[], zero: number): object[] {
  const bankOf = (id: string, from: number, to: number) => ({
    kind: 'bank',
    id,
    balance: BALANCE,
    sumPercent: 0,
    startAtUs: us(zero + from),
    endAtUs: us(zero + to),
  });
  const banks = steps
    .filter((step) => step.do === 'bank')
    .map(({ at, who, seconds, account, accounts, threads, think, mode, asyncCommit, onePc }) => ({
      ...bankOf(who, at, at + seconds),
      firstAccount: account,
      accounts,
      threads,
      thinkUs: us(think),
      mode,
      asyncCommit,
      onePc,
    }));
  const readers = readersOf(steps).map((id) => {
    const read = steps.filter((step) => step.do === 'read').find(({ who }) => who === id);
    const place = read?.zone === undefined ? {} : { az: read.zone, replicaRead: 'closest-replicas' };
    return { kind: 'reads', id, endAtUs: 1, stalenessUs: us(read?.staleness ?? 0), ...place };
  });
  const setup = { ...bankOf('setup', -5, -4.999), accounts: ACCOUNTS, threads: 1 };
  return [...(banks.length > 0 ? banks : [setup]), ...readers];
}

function documentOf(experiment: TxnExperiment, steps: readonly Step[], seed: number, zero: number): object {
  const story = clusterOfStory('txn-follow');
  return {
    ...story,
    seed,
    untilUs: us(zero + experiment.seconds),
    stopWhenDrained: false,
    cluster: {
      ...story.cluster,
      splitKeys: [...LEADERS.keys(), ACCOUNTS].map(keyOf),
      clients: writersOf(steps).length,
      changefeeds: [],
      captures: steps.some((step) => step.do === 'watch') ? [{ az: 'az-1' }] : [],
    },
    config: {
      ...story.config,
      txn: { ...story.config.txn, fairLocking: experiment.hasFairLocking ?? false },
    },
    // Switch lock resolving off, since the real experiment's CDC subscriber, unlike TiCDC, did not resolve stuck locks.
    rules: { ...story.rules, off: ['R-RESOLVE-STUCK-LOCKS'] },
    workload: workloadOf(steps, zero),
  };
}

export function playTxn(experiment: TxnExperiment, seed: number): TxnRun {
  const steps = experiment.steps.flat().sort((a, b) => a.at - b.at);
  // Simulated timers all start at 0, so each seed starts at another phase of the safe ts's 20 s period. GC needs a later start: its safe
  // point moves every ten minutes.
  const zero = steps.some((step) => step.do === 'safePoint') ? 2 * GC_LIFE_S : 120.037 + 4.2 * (seed - 1);
  const rig = new Rig(documentOf(experiment, steps, seed, zero), zero);
  const begun = steps.flatMap((step) =>
    (step.do === 'read' || step.do === 'begin') && step.at > 0 ? step.who : [],
  );
  const run = new TxnRun(experiment.seconds, begun);
  const processes = new Map([
    ...writersOf(steps).map((who, i) => [who, `client-${i + 1}`] as const),
    ...readersOf(steps).map((who) => [who, `reader-${who}`] as const),
  ]);
  const observer = new Observer(rig, run, new Map([...processes].map(([who, process]) => [process, who])));

  const regionOf = (account: number) => {
    const regions = rig.engine.frame().regions.filter(({ cluster }) => cluster === 'upstream');
    return must(
      regions.findLast(({ startWords }) => (parseRecordKey(startWords)?.handle ?? -1) <= account),
      'a Region',
    );
  };
  const fill = (_placeholder: string, name: string) =>
    processes.get(name) ?? String(regionOf(Number(name)).id);
  const doomed = new Set<Extract<Step, { do: 'die' }>>();

  function perform(step: Step): unknown {
    switch (step.do) {
      case 'begin':
        return rig.act(`txnBegin txn=${step.txn} mode=${step.mode} process=${processes.get(step.who)}`);
      case 'act':
        return rig.act(step.action.replaceAll(/<(.+?)>/g, fill));
      case 'die':
        return doomed.add(step);
      case 'read':
        observer.askedReads.push({ at: rig.now, who: step.who, account: step.account });
        return rig.act(`read reader=${step.who} key=${keyOf(step.account)}`);
      case 'watch': {
        const start = step.ago > 0 ? ` startTs=${Math.round(1_000 * (zero + step.at - step.ago))}ms` : '';
        const range = `startKey=${keyOf(0)} endKey=${keyOf(step.to)}`;
        return rig.act(`createChangefeed changefeed=${step.who} ${range} sink=blackhole://${start}`);
      }
      case 'safeTs': {
        const ts = observer.safeTs.get(`${step.store} ${regionOf(step.account).id}`) ?? TS_ZERO;
        return run.safeTs.push({ ...step, ts, physical: rig.physicalOf(ts) });
      }
      // These steps need no action here, since the scenario document already provides for them.
      case 'bank':
      case 'safePoint':
        return undefined;
    }
  }

  /**
   * Advances the run, and kills each client of a `die` step once its calls have succeeded. Steps of 100 µs kill it before the last answer,
   * which takes at least 250 µs, arrives.
   */
  function killDoomed(untilUs: number): void {
    while (doomed.size > 0 && rig.engine.at + 100 < untilUs) {
      rig.engine.advance(rig.engine.at + 100);
      for (const step of doomed) {
        if (run.callsOf(step.who, step.after).filter(({ error }) => !error).length < step.count) continue;
        rig.act(`kill process=${processes.get(step.who)}`);
        doomed.delete(step);
      }
    }
  }

  const hasRealLeaders = () => [...LEADERS].every(([account, store]) => regionOf(account).leader === store);
  const plan: Planned[] = [
    [-40, () => assert(hasRealLeaders(), 'the leaders are where the real cluster had them')],
    ...steps.map((step): Planned => [step.at, () => perform(step)]),
    [run.end, () => assert(doomed.size === 0, 'each doomed client has died')],
  ];
  rig.play(plan, killDoomed);
  return run;
}
