import type { LabelledRaceHistory } from './labels.ts';

const USUAL_ORDER = ['client', 'reader', 'pd', 'store', 'capture', 'etcd'];

/**
 * Orders a race diagram's lanes from clients to replication targets, unless another order shortens the arrows and overlaps enough to
 * outweigh the moves.
 */
export function orderedLanes({
  lanes,
  flights,
  overlaps: clashes,
  bars,
}: LabelledRaceHistory): LabelledRaceHistory['lanes'] {
  type Lanes = LabelledRaceHistory['lanes'];
  const rankOf = (id: string) => USUAL_ORDER.findIndex((start) => id.startsWith(start)) >>> 0;
  const defaultOrder = lanes.toSorted((a, b) => rankOf(a.id) - rankOf(b.id) || (a.id < b.id ? -1 : 1));
  const connectedLanes = [
    ...flights.map(({ from, to }) => [from, to]),
    ...clashes.map((each) => each.bars.map((i) => bars[i]?.lane)),
  ];
  const costOf = (order: Lanes) => {
    const laneIndexOf = (lane: string | undefined) => order.findIndex(({ id }) => id === lane);
    const displacement = order.reduce((sum, lane, i) => sum + Math.abs(defaultOrder.indexOf(lane) - i), 0);
    return connectedLanes.reduce(
      (sum, [a, b]) => sum + Math.abs(laneIndexOf(a) - laneIndexOf(b)),
      0.3 * displacement,
    );
  };
  const permutationsOf = (rest: Lanes): Lanes[] =>
    rest.length < 2
      ? [rest]
      : rest.flatMap((lane) =>
          permutationsOf(rest.filter((each) => each !== lane)).map((more) => [lane, ...more]),
        );
  return permutationsOf(defaultOrder).reduce((best, each) => (costOf(each) < costOf(best) ? each : best));
}
