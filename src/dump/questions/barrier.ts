import type { ImportedCluster } from '../cluster.ts';
import { sortedUnique, idsOf, unique } from '../lists.ts';
import type { StreamActor } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact } from './fact.ts';

/** Matches the await-tree spans in which an actor only waits for another actor: for input, or for room in its output. */
const WAITS_FOR_OTHERS = /Input|Output|^Merge|^Receiver|^dispatch|receive_barrier|^Epoch|^Subtask/;
const EXECUTOR_SPAN = /^(?!Epoch)[A-Z]\w+ [\dA-F]+\b/;
const STATE_STORE = /store|hummock/;
/** Waiting times within this share of each other count as a tie, because a barrier reaches the actors at slightly different times. */
const TIE_TOLERANCE = 0.02;

/**
 * Finds the RisingWave actor that holds up a barrier: among the actors that are working and not just waiting for others, the one in the
 * oldest epoch. In an await-tree, each line waits for the lines below it.
 */
export function stuckBarrierFacts({ actors }: ImportedCluster): ClusterFact[] {
  if (actors.length === 0) return [];
  const busyActors = actors
    .flatMap((actor) => workOf(actor) ?? [])
    .sort((a, b) => a.epoch - b.epoch || b.ms - a.ms);
  if (busyActors[0] === undefined)
    return [makeFact('unknown', ['barrier.elsewhere'], [], { symptom: 'barrier' })];
  const { id, ms, executor, call } = busyActors[0];
  const { epoch } = busyActors[0];
  const tiedActors = busyActors.filter((each) => each.epoch === epoch && each.ms >= ms * (1 - TIE_TOLERANCE));
  if (tiedActors.length > 1) {
    const says: Sentence = tiedActors.every((each) => STATE_STORE.test(each.call))
      ? ['barrier.shared', tiedActors.length, ms]
      : ['barrier.several', sortedUnique(idsOf(tiedActors)), ms];
    const calls: Sentence = ['barrier.calls', unique(tiedActors.map((each) => each.call)).join(', ')];
    return [makeFact('risk', says, [calls, ['barrier.among', actors.length]], { symptom: 'barrier' })];
  }
  const allWaitOnStorage = busyActors.length > 1 && busyActors.every((each) => STATE_STORE.test(each.call));
  return [
    makeFact(
      'risk',
      ['barrier.actor', id, ms, executor],
      [
        !call.startsWith(executor) && ['barrier.leaf', call],
        allWaitOnStorage && ['barrier.state-store'],
        ['barrier.among', actors.length],
      ],
      { symptom: 'barrier' },
    ),
  ];
}

function workOf({ id, spans }: StreamActor) {
  const epoch = spans.find(({ name }) => name.startsWith('Epoch'));
  // Take the last leaf of the await-tree, because a subtask is printed below the executor that waits for it.
  const index = spans.findLastIndex(
    ({ name, indent }, i) => (spans[i + 1]?.indent ?? 0) <= indent && !WAITS_FOR_OTHERS.test(name),
  );
  const leaf = spans[index];
  if (epoch === undefined || leaf === undefined) return null;
  let owner = leaf;
  for (const span of spans.slice(0, index).reverse())
    if (!EXECUTOR_SPAN.test(owner.name) && span.indent < owner.indent) owner = span;
  const executor = EXECUTOR_SPAN.exec(owner.name)?.[0] ?? leaf.name;
  return { id, epoch: Number(/\d+/.exec(epoch.name)?.[0] ?? 0), ms: epoch.ms, executor, call: leaf.name };
}
