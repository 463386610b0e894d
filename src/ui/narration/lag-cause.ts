import { nameOfSpan } from '../../model/catalogue.ts';
import type { ChangefeedRow, FaultRow, Frame, ProcessRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ProcessId } from '../../model/ids.ts';
import { rangesOverlap } from '../../model/region.ts';
import type { Held } from '../../model/words/held.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { refTo } from '../base/refs.ts';
import { rangeOfSpan, regionsById, storesById, upstreamRegions } from '../base/lookup.ts';

/** One step from a checkpoint down to what holds it: the thing that it names, and the processes that it waits for. */
export interface LagStep {
  readonly says: Held;
  readonly ref: EntityRef;
  readonly waitsFor: readonly ProcessId[];
}

/** A process that the checkpoint waits for, and the fault that hinders it; null where it is down or paused. */
export interface LagRoot {
  readonly process: ProcessRow;
  readonly fault: FaultRow | null;
}

export function stepsOf(frame: Frame, changefeed: ChangefeedRow): readonly LagStep[] {
  let ref = refTo.changefeed(changefeed.id);
  return [...changefeed.heldBy, ...beyondCaptures(frame, changefeed)].map((says) => {
    const [named, waitsFor] = partiesOf(frame, changefeed, says);
    ref = named ?? ref;
    const table = says[0] === 'held.span' ? nameOfSpan(frame.tables?.catalogue, says[1]) : null;
    return { says: table === null ? says : ['held.span', table], ref, waitsFor };
  });
}

/** Captures know at most which Region is late. Only the cluster knows why. */
function beyondCaptures({ regions }: Frame, { heldBy, spans }: ChangefeedRow): readonly Held[] {
  const last = heldBy.at(-1);
  if (last?.[0] === 'held.oldest-region') {
    const inStore = regionsById(regions).get(last[1])?.heldBy ?? null;
    return inStore === null ? [] : [inStore];
  }
  if (last?.[0] !== 'held.subscribes-again') return [];
  const span = spans.find((each) => heldBy.some((says) => says[0] === 'held.span' && says[1] === each.span));
  const range = span === undefined ? null : rangeOfSpan(span);
  const leaderless = upstreamRegions(regions).find(
    (region) => region.leader === 0 && (range === null || rangesOverlap(range, region)),
  );
  return leaderless === undefined ? [] : [['held.region-without-leader', leaderless.id]];
}

function partiesOf(
  frame: Frame,
  changefeed: ChangefeedRow,
  says: Held,
): [EntityRef | null, readonly ProcessId[]] {
  const all = (wanted: (process: ProcessRow) => boolean) =>
    frame.processes.filter(wanted).map(({ id }) => id);
  switch (says[0]) {
    case 'held.capture':
    case 'held.capture-gone':
    case 'held.capture-silent': {
      const [process = ''] = says[1].split('#');
      return [refTo.process(process), [process]];
    }
    case 'held.oldest-region':
    case 'held.region-not-initialized':
      return [refTo.region(says[1]), [says[2]]];
    case 'held.region-without-leader': {
      const stores = regionsById(frame.regions).get(says[1])?.stores ?? [];
      return [refTo.region(says[1]), stores.flatMap((id) => storesById(frame.stores).get(id)?.process ?? [])];
    }
    case 'held.memory-lock':
    case 'held.unapplied-write':
      return [refTo.peer(says[2], says[3]), []];
    case 'held.no-owner':
    case 'held.on-no-capture':
    case 'held.captures-have-not-reported':
      return [null, all(({ kind }) => kind === 'capture' || kind === 'etcd')];
    case 'held.no-timestamp':
    case 'held.asks-pd-for-regions':
      return [null, all(({ kind, cluster }) => kind === 'pd' && cluster === 'upstream')];
    case 'held.ddl-waits':
      return [refTo.table(says[2]), []];
    case 'held.ddl-running':
    case 'held.ddl-index':
    case 'held.ddl-error':
    case 'held.rows-not-acknowledged':
    case 'held.sink-rebuilt':
    case 'held.table-stopping': {
      const target = frame.targets.find((row) => row.changefeed === changefeed.id)?.process;
      const table = says[2] === undefined ? null : refTo.table(says[2]);
      return [table, target === undefined ? all(({ cluster }) => cluster === 'recovery') : [target]];
    }
    default:
      return [null, []];
  }
}

/** Null where nothing hinders any process of the chain: trouble elsewhere is not to blame. */
export function rootOf(frame: Frame, steps: readonly LagStep[]): LagRoot | null {
  const owners = frame.captures.filter(({ owner }) => owner).map(({ process }) => process);
  const suspects = [...owners, ...steps.flatMap(({ waitsFor }) => waitsFor)].flatMap((id) =>
    frame.processes.filter((process) => process.id === id),
  );
  const roots = suspects.flatMap((process): LagRoot[] =>
    process.health === 'up'
      ? frame.faults.filter((fault) => hinders(fault, process, suspects)).map((fault) => ({ process, fault }))
      : [{ process, fault: null }],
  );
  // What stops a process comes before what only slows it.
  return roots.find(({ fault }) => fault === null || !fault.says[0].endsWith('-slow')) ?? roots[0] ?? null;
}

function hinders({ says }: FaultRow, process: ProcessRow, others: readonly ProcessRow[]): boolean {
  const isEnd = (end: string, { id, az: zone }: ProcessRow) => end === id || end === `az:${zone}`;
  switch (says[0]) {
    case 'fault.zone-cut-off':
      return says[1] === process.az;
    case 'fault.link-cut':
    case 'fault.link-slow':
    case 'fault.link-lossy':
      return isEnd(says[1], process) && others.some((other) => isEnd(says[2], other));
    case 'fault.disk-slow':
    case 'fault.disk-stalled':
    case 'fault.worker-stalled':
      return says[1] === process.id;
    default:
      return false;
  }
}

/** The newest of these commands that brought the trouble about. */
export function commandBehind(
  { process, fault }: LagRoot,
  done: readonly ScenarioCommand[],
): ScenarioCommand | undefined {
  return done.findLast((command) => {
    if (fault !== null) return command.do === 'fault' && command.id === fault.id;
    if (command.do === 'killAz') return command.az === process.az;
    return (command.do === 'kill' || command.do === 'pause') && command.process === process.id;
  });
}
