import type { DesignId } from '../../scenario/library/designs.ts';
import type { RecoveryReport } from '../../model/report.ts';
import { US_PER_MS } from '../../model/time.ts';
import { brief, bytes, count, tenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { sidesOf, troubledViews, worstOfOthers } from '../subjects/sides.ts';
import type { Compared, Side } from '../subjects/sides.ts';

/** One figure of a design, for each of its sides. */
export interface DesignRow {
  readonly name: string;
  readonly cells: readonly string[];
}

export function nameOfSide({ id, stream }: Side, form: 'short' | 'inSentence'): string {
  if (id !== null) return say.designs.sides[id][form];
  return form === 'short' ? (stream?.id ?? '') : say.designs.cluster(stream?.id ?? '');
}

/** What a disaster has lost once a recovery has begun, and until then what the prepared method would lose. */
export function rpoUsOf(side: Side): number | null {
  const loss = lossOf(side);
  return loss === null ? side.summary.atRiskUs : loss.rpoMs * US_PER_MS;
}

/** Until a prepared method begins, the report counts what downstream lacks, which is not what that method will lose. */
function lossOf({ frame: { recovery }, id }: Side): RecoveryReport | null {
  return recovery !== null && (recovery.way !== null || id === 'unprepared') ? recovery : null;
}

/** The table's first column is the one that stands out. A global checkpoint in the same run is the baseline, so it comes after the others. */
export function columnsOf(compared: Compared): Side[] {
  const isAlternative = ({ isBaseline, stream }: Side) => isBaseline || stream?.scope === 'global';
  return sidesOf(compared).toSorted((a, b) => Number(isAlternative(a)) - Number(isAlternative(b)));
}

/** The three figures under a design's chart. */
export function rowsOf(design: DesignId, sides: readonly Side[]): DesignRow[] {
  const words = say.designs.rows;
  const row = (
    name: string,
    figure: (side: Side) => number | null | undefined,
    format: (value: number) => string,
  ) => ({
    name,
    cells: sides.map((side) => {
      const value = figure(side);
      return typeof value === 'number' ? format(value) : '–';
    }),
  });
  const p99 = row(words.writeP99, ({ summary }) => summary.writeP99Us, brief);
  switch (design) {
    case 'rawkv-cdc':
      return [
        row(
          words.throughput,
          ({ summary }) => summary.opsPerS,
          (perS) => count(Math.round(perS)),
        ),
        p99,
        row(words.cdcP99, ({ summary }) => summary.cdcP99Us, brief),
      ];
    case 'ticdc':
      return [
        row(words.worstLag, ({ summary }) => summary.lag?.worstUs, tenths),
        row(words.usualLag, ({ summary }) => summary.lag?.usualUs, tenths),
        p99,
      ];
    case 'follower-replication':
      return [
        row(words.crossZone, ({ summary }) => summary.crossZoneBytes, bytes),
        row(words.replicaLag, ({ summary }) => summary.replicaLagP99Us, brief),
        p99,
      ];
    case 'undo':
      return [
        row((sides[0]?.frame.recovery ?? null) === null ? words.atRisk : words.rpo, rpoUsOf, tenths),
        row(
          words.rto,
          ({ frame }) => frame.recovery?.rtoMs,
          (ms) => tenths(ms * US_PER_MS),
        ),
        row(
          words.lostTxns,
          (side) => {
            const loss = lossOf(side);
            return loss && loss.lostTxns + loss.tornTxns;
          },
          count,
        ),
      ];
    case 'partial-checkpoints':
      return [
        viewsRow(sides),
        row(
          sides.some((side) => troubledViews(side).size > 0) ? words.othersAge : words.worstAge,
          worstOfOthers,
          tenths,
        ),
        row(
          words.logKept,
          ({ stream }) => stream?.logKeptBytes,
          (size) => (size === 0 ? say.story.table.none : bytes(size)),
        ),
      ];
  }
}

function viewsRow(sides: readonly Side[]): DesignRow {
  const words = say.designs.rows;
  const hasRestarts = sides.some(({ stream }) => (stream?.restarted.length ?? 0) > 0);
  return {
    name: hasRestarts ? words.restarted : words.fellBehind,
    cells: sides.map(({ stream, frame }) => {
      if (stream === null || stream.views.length === 0) return '–';
      // The board marks a view as late as soon as it has a cause.
      const present = frame.streams.find(({ id }) => id === stream.id)?.views ?? [];
      const behind = stream.views.filter(
        ({ name, fellBehind }) =>
          fellBehind || present.some((view) => view.name === name && view.cause !== undefined),
      );
      return words.of((hasRestarts ? stream.restarted : behind).length, stream.views.length);
    }),
  };
}
