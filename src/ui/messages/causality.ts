import type { SpaceTimeDiagramData, SpaceTimeItem } from '../../model/spacetime.ts';

/**
 * What a diagram's items have to do with one of them. Two relations, from strong to weak:
 *
 *     chain      root ──caused──▶ … ──caused──▶ chosen ──caused──▶ effects    the item itself was made because of it
 *     cones      past ──could have influenced──▶ chosen ──could influence──▶ future     Lamport's happened-before
 *
 * Everything else is concurrent with the chosen item.
 */
export interface CausalRelations {
  /** The chain of causes, from its root to the chosen item. It includes only items that are in the diagram. */
  readonly causes: readonly number[];
  readonly effects: ReadonlySet<number>;
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
}

/**
 * Returns the causal relations of item `chosen`, or null if it is not in the diagram. Items are named by sequence number; a message has
 * that of its delivery.
 */
export function causalRelationsOfItem(diagram: SpaceTimeDiagramData, chosen: number): CausalRelations | null {
  const { items } = diagram;
  const indexBySeq = new Map<number, number>();
  items.forEach((item, index) => indexBySeq.set(item.seq, index));
  const position = indexBySeq.get(chosen);
  if (position === undefined) return pendingCausality(diagram, chosen, indexBySeq);
  return {
    causes: chainTo(items, indexBySeq, position),
    effects: effectsOf(items, chosen, position),
    past: pastOf(items, indexBySeq, position),
    future: futureOf(items, indexBySeq, position),
  };
}

/** Returns the causal relations of a message that is still in flight: it has causes and a causal past, but no effects yet. */
function pendingCausality(
  { items, pending }: SpaceTimeDiagramData,
  chosen: number,
  place: ReadonlyMap<number, number>,
): CausalRelations | null {
  const message = pending.find(({ seq }) => seq === chosen);
  if (message === undefined) return null;
  const senderIndex = place.get(message.cause);
  return {
    causes: [...(senderIndex === undefined ? [] : chainTo(items, place, senderIndex)), chosen],
    effects: new Set(),
    past: senderIndex === undefined ? new Set() : pastOf(items, place, senderIndex).add(message.cause),
    future: new Set(),
  };
}

function chainTo(
  items: readonly SpaceTimeItem[],
  place: ReadonlyMap<number, number>,
  index: number,
): number[] {
  const chain: number[] = [];
  for (let item = items[index]; item !== undefined; item = items[place.get(item.cause) ?? -1])
    chain.push(item.seq);
  return chain.reverse();
}

function effectsOf(items: readonly SpaceTimeItem[], chosen: number, index: number): Set<number> {
  const causedSeqs = new Set([chosen]);
  for (const item of items.slice(index + 1)) if (causedSeqs.has(item.cause)) causedSeqs.add(item.seq);
  causedSeqs.delete(chosen);
  return causedSeqs;
}

/**
 * Returns the items that happened before item `position`. Walking backwards, it adds each process's earlier items, and follows each delivered
 * message to its sender.
 */
function pastOf(
  items: readonly SpaceTimeItem[],
  place: ReadonlyMap<number, number>,
  position: number,
): Set<number> {
  const causalPast = new Set<number>();
  const lastIndexByProcess = new Map<string, number>();
  const extendPast = (process: string, index: number) =>
    lastIndexByProcess.set(process, Math.max(lastIndexByProcess.get(process) ?? -1, index));
  extendPast(items[position]?.process ?? '', position);
  for (let i = position; i >= 0; i--) {
    const item = items[i] as SpaceTimeItem;
    if (i > (lastIndexByProcess.get(item.process) ?? -1)) continue;
    if (i !== position) causalPast.add(item.seq);
    const senderIndex = item.message === null || item.message.dropped ? undefined : place.get(item.cause);
    if (item.message !== null && senderIndex !== undefined) extendPast(item.message.from, senderIndex);
  }
  return causalPast;
}

function futureOf(
  items: readonly SpaceTimeItem[],
  place: ReadonlyMap<number, number>,
  index: number,
): Set<number> {
  const causalFuture = new Set<number>();
  const firstIndexByProcess = new Map<string, number>([[items[index]?.process ?? '', index]]);
  for (let i = index + 1; i < items.length; i++) {
    const item = items[i] as SpaceTimeItem;
    const senderIndex = item.message === null || item.message.dropped ? undefined : place.get(item.cause);
    const fromFuture =
      item.message !== null &&
      senderIndex !== undefined &&
      senderIndex >= (firstIndexByProcess.get(item.message.from) ?? Infinity);
    if (fromFuture && !firstIndexByProcess.has(item.process)) firstIndexByProcess.set(item.process, i);
    if (fromFuture || i >= (firstIndexByProcess.get(item.process) ?? Infinity)) causalFuture.add(item.seq);
  }
  return causalFuture;
}
