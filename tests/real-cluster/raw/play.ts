import { assert, must } from '../../../src/base/assert.ts';
import { clusterOfStory, Rig, us, type Planned } from '../rig.ts';
import type { RawExperiment } from './experiments.ts';
import { observe } from './observe.ts';
import { LANES, RawRun, type Picture } from './run.ts';

const IDLE_REGIONS = 18;

/** Returns the background writes: two a second to each Region's key prefix, starting 10 s before the experiment. */
function steadyWrites(zero: number, until: number): object[] {
  const writes = [];
  for (let at = -9.98; at < until; at += 0.5 / LANES.length) {
    const n: number = writes.length;
    writes.push({
      at: us(zero + at),
      do: 'put',
      key: `${LANES[n % LANES.length]}${n}`,
      value: 'v',
      bytes: 128,
    });
  }
  return writes;
}

function documentOf({ load, leaders }: RawExperiment, seed: number, zero: number, end: number): object {
  const story = clusterOfStory('a-store-dies');
  const splitKeys = [...story.cluster.splitKeys];
  const workload = [];
  if (leaders)
    splitKeys.push(...Array.from({ length: IDLE_REGIONS }, (_, i) => `w${String(i).padStart(2, '0')}`));
  if (load === 'burst') {
    const times = { startAtUs: us(zero + 5), endAtUs: us(zero + 25), thinkUs: 0 };
    workload.push({
      kind: 'mixed',
      id: 'burst',
      threads: 1,
      keys: 1,
      readPercent: 0,
      valueBytes: 128,
      ...times,
    });
  }
  if (load === 'lock') {
    workload.push({ kind: 'bank', id: 'bank', threads: 1, endAtUs: us(1), thinkUs: us(0.5) });
    // Within one Region the transaction would commit in one phase, without a lock.
    splitKeys.push('t1_r5');
  }
  return {
    ...story,
    seed,
    untilUs: us(zero + end + 0.1),
    cluster: { ...story.cluster, splitKeys },
    workload,
    commands: steadyWrites(zero, load === 'none' || load === 'lock' ? 0 : end),
  };
}

function pictureOf({ engine }: Rig): Picture {
  const { regions, captures, etcd } = engine.frame();
  const bound = (words: string) => (words.includes('∞') ? '' : words);
  const spans = captures
    .filter(({ health }) => health === 'up')
    .map((each) => [each.process, each.spans.filter(({ changefeed }) => changefeed === 'cf-1').length]);
  return {
    regions: regions
      .filter(({ cluster }) => cluster === 'upstream')
      .map(({ id, startWords, endWords, version, confVer, leader }) => ({
        id,
        from: bound(startWords),
        to: bound(endWords),
        version,
        confVer,
        leader: `store-${leader}`,
      })),
    spans: Object.fromEntries(spans),
    owner: etcd?.ownerProcess ?? undefined,
  };
}

function rolesOf({ engine }: Rig): Record<string, string | undefined> {
  const { pd, captures } = engine.frame();
  const members = pd.filter(({ cluster }) => cluster === 'upstream');
  const [follower, third] = members.filter(({ leader }) => !leader);
  return {
    client: 'client-1',
    owner: captures.find(({ owner }) => owner)?.process,
    worker: captures.find(({ owner }) => !owner)?.process,
    'pd-leader': members.find(({ leader }) => leader)?.process,
    'pd-follower': follower?.process,
    'pd-third': third?.process,
  };
}

/** Returns the actions still needed to place the leaders and a span as they were in the real cluster. */
function arrangements({ holder, leaders }: RawExperiment, rig: Rig): string[] {
  const { regions, spans } = pictureOf(rig);
  const capture = holder && rolesOf(rig)[holder];
  const actions = capture && spans[capture] === 0 ? [`moveSpan changefeed=cf-1 key=a to=${capture}`] : [];
  let idle = 0;
  for (const { id, from, to, leader } of leaders ? regions : []) {
    const lane = LANES.findIndex((key) => from <= key && (to === '' || key < to));
    const turn = lane < 0 ? idle++ : lane;
    const store = leaders === 'piled' ? 1 : 1 + (turn % 3);
    if (leader !== `store-${store}`) actions.push(`transferLeader region=${id} store=${store}`);
  }
  return actions;
}

/** Kills the client as soon as a store has sent the first lock of its transaction to a capture. */
function leaveLock(rig: Rig, run: RawRun): void {
  for (const line of [
    'txnBegin txn=a mode=optimistic',
    'txnUpdate txn=a account=4 rows=2',
    'txnCommit txn=a',
  ])
    rig.act(line);
  while (rig.now < 0.05 && !run.of('row').some(({ isPrewrite }) => isPrewrite))
    rig.engine.advance(rig.engine.at + 50);
  rig.act('kill process=client-1');
}

export function playRaw(experiment: RawExperiment, seed: number): RawRun {
  const { steps, hold, tail = 0, counted = [0, 0], seedShift = 0.8, victims = [], link } = experiment;
  const zero = 16.037 + seedShift * (seed - 1);
  const run = new RawRun(hold, hold + tail, counted);
  const rig = new Rig(documentOf(experiment, seed, zero, run.end), zero);
  observe(rig, run);

  let roles: ReturnType<typeof rolesOf> = {};
  const processOf = (role: string) => roles[role] ?? role;
  function fill(_placeholder: string, name: string): string {
    if (name === '6s ago') return `${Math.floor(zero - 6)}s`;
    if (!name.startsWith('region ')) return processOf(name);
    const region = pictureOf(rig).regions.findLast(({ from }) => from <= name.slice('region '.length));
    return String(must(region, name).id);
  }
  function begin(): void {
    assert(
      arrangements(experiment, rig).length === 0,
      'leaders and spans are where the real cluster had them',
    );
    roles = rolesOf(rig);
    run.victims = victims.map(processOf);
    run.link = link?.map(processOf) ?? [];
    run.pictures.before = pictureOf(rig);
    if (experiment.load === 'lock') leaveLock(rig, run);
  }

  rig.play([
    [-8, () => arrangements(experiment, rig).forEach((line) => rig.act(line))],
    [0, begin],
    [hold, () => Object.assign(run.pictures, { held: pictureOf(rig) })],
    [run.end, () => Object.assign(run.pictures, { end: pictureOf(rig) })],
    ...steps.map(([at, line]): Planned => [at, () => rig.act(line.replaceAll(/<(.+?)>/g, fill))]),
  ]);
  return run;
}
