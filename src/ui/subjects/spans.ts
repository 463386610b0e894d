import { nameOfSpan, tablesAt } from '../../model/catalogue.ts';
import type { CaptureSpanRow, Frame, ProcessHealth } from '../../model/frame.ts';
import { processOfCapture, type ChangefeedId, type ProcessId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { recordKey, tableOfKey } from '../../model/record-key.ts';
import { US_PER_S, type SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { maxTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import { chosenOrFirstChangefeed, changefeedDeliveryOf } from '../base/lookup.ts';
import { pdNowMs } from '../base/timestamps.ts';

/**
 * A capture's relation to a span. `stops`: told to stop, but its last rows are still in flight. `orphan`: the capture is dead, but the
 * owner still assigns the span to it.
 */
export type SpanAssignmentState = 'prepares' | 'writes' | 'stops' | 'orphan';

interface SpanColumn {
  readonly span: string;
  readonly startWords: string;
  readonly endWords: string;
  /** The name of the span's table, in a scenario with tables. */
  readonly table?: string;
  /** Each capture's relation to this span, in the order of the captures; null if a capture does not have the span. */
  readonly holdings: readonly (SpanAssignmentState | null)[];
  /** For each capture, how many of its rows the target has just refused as Fenced. Absent if there are none. */
  readonly fenced?: readonly number[];
  /** How far the target is behind in this span; null where neither the owner nor a capture knows. */
  readonly lagUs: number | null;
  readonly isLate?: true;
}

export interface SpansPicture {
  readonly changefeed: ChangefeedId;
  readonly captures: readonly {
    readonly process: ProcessId;
    readonly health: ProcessHealth;
    readonly isOwner: boolean;
    /** Set if the capture was drained, and takes no spans until it restarts. */
    readonly isDrained?: true;
    /** The rows that the capture has sent and the target has not yet acknowledged. */
    readonly inFlight: number;
    /** The rows that the capture receives per second, over all changefeeds. Absent while there are none. */
    readonly rowsPerS?: number;
  }[];
  readonly columns: readonly SpanColumn[];
}

const FENCED_SHOWN_US = 2 * US_PER_S;

const ASSIGNMENT_BY_STATE: Partial<Record<CaptureSpanRow['tableState'], SpanAssignmentState>> = {
  Preparing: 'prepares',
  Prepared: 'prepares',
  Replicating: 'writes',
  Stopping: 'stops',
};

/**
 * Returns which capture has which span of a changefeed. The captures' own state is used too, because nobody else knows while there is no
 * owner.
 */
export function spansPictureAt(
  frame: Frame,
  chosen: string | null = null,
  records: readonly TraceRecord[] = [],
): SpansPicture {
  const row = chosenOrFirstChangefeed(frame, chosen);
  const changefeed = row?.id ?? '';
  const spansByCapture = frame.captures.map(({ health, spans }) =>
    health === 'down' ? [] : spans.filter((each) => each.changefeed === changefeed),
  );
  const spans = new Map([...(row?.spans ?? []), ...spansByCapture.flat()].map((each) => [each.span, each]));
  const catalogue = frame.tables?.catalogue;
  // While there is no TiCDC owner, nobody lists the tables of a dead capture. They still exist, so take them from the table catalogue.
  const unassignedSpans =
    catalogue === undefined || row === undefined || row.spans.length > 0
      ? []
      : tablesAt(catalogue, row.checkpointTs).flatMap(({ id }) =>
          [...spans.values()].some(({ startWords }) => tableOfKey(startWords) === id) ? [] : spanOfTable(id),
        );
  const nowMs = pdNowMs(frame, frame.at);
  const changefeedWaits = (changefeedDeliveryOf(frame, changefeed)?.cause ?? null) !== null;
  const fencedWrites = fencedAt(records, frame.at).filter((sent) => sent.changefeed === changefeed);
  const columns = [...spans.values(), ...unassignedSpans].map(({ span, startWords, endWords }) => {
    const changefeedSpan = row?.spans.find((each) => each.span === span);
    const captureRows = spansByCapture.map((list) => list.find((each) => each.span === span));
    // Without an owner, the capture that writes a span still knows its checkpoint.
    const writer = captureRows.find((each) => each?.tableState === 'Replicating');
    const reportedSpan = changefeedSpan ?? writer;
    const checkpointTs =
      reportedSpan === undefined ? TS_ZERO : maxTs(reportedSpan.checkpointTs, row?.checkpointTs ?? TS_ZERO);
    const holdings = frame.captures.map(({ process, health }, index) =>
      health === 'down' && changefeedSpan?.primary?.startsWith(`${process}#`) === true
        ? 'orphan'
        : (ASSIGNMENT_BY_STATE[captureRows[index]?.tableState ?? 'Absent'] ?? null),
    );
    const lagUs = checkpointTs === TS_ZERO ? null : Math.round(nowMs - physicalMs(checkpointTs)) * 1_000;
    const fencedCounts = frame.captures.map(({ process }) =>
      fencedWrites
        .filter((sent) => sent.span === span && processOfCapture(sent.capture) === process)
        .reduce((sum, { rows }) => sum + rows, 0),
    );
    const table = nameOfSpan(catalogue, span);
    const isLateWithoutOwner = writer === undefined ? changefeedWaits : writer.isCheckpointLate;
    const isLate = changefeedSpan === undefined ? isLateWithoutOwner : changefeedSpan.isLate;
    return {
      span,
      startWords,
      endWords,
      ...(table === null ? {} : { table }),
      holdings,
      ...(fencedCounts.some((rows) => rows > 0) && { fenced: fencedCounts }),
      lagUs,
      ...(isLate === true && { isLate }),
    };
  });
  const startOf = ({ startWords }: SpanColumn) => (startWords === '−∞' ? '' : encodeRawKey(startWords));
  return {
    changefeed,
    captures: frame.captures.map(({ process, health, owner, drained, sinkInFlight, eventsPerS }) => ({
      process,
      health,
      isOwner: owner && health !== 'down',
      ...(drained ? { isDrained: true } : {}),
      inFlight: health === 'down' ? 0 : sinkInFlight,
      ...(health === 'up' && eventsPerS > 0 && { rowsPerS: eventsPerS }),
    })),
    columns: columns.sort((a, b) => (startOf(a) < startOf(b) ? -1 : 1)),
  };
}

export function spansPictureWithoutThroughput(picture: SpansPicture): SpansPicture {
  const captures = picture.captures.map(({ rowsPerS: _rowsPerS, ...capture }) => ({
    ...capture,
    inFlight: 0,
  }));
  return { ...picture, captures };
}

/** Returns the write batches that were recently refused because of their fencing token. */
function fencedAt(records: readonly TraceRecord[], now: SimTime) {
  const pastRecords = records.filter(({ at }) => at <= now);
  const requests = new Set(
    pastRecords.flatMap(({ at, event }) =>
      event.kind === 'raw.refused' && event.error === 'Fenced' && at > now - FENCED_SHOWN_US
        ? event.request
        : [],
    ),
  );
  const sent = pastRecords.flatMap(({ event }) =>
    event.kind === 'sink.sent' && requests.has(event.request) ? event : [],
  );
  return [...requests].flatMap((request) => sent.findLast((each) => each.request === request) ?? []);
}

function spanOfTable(id: number) {
  const [startWords, endWords] = [recordKey(id, 0), recordKey(id + 1, 0)];
  return { span: `[${startWords}, ${endWords})`, startWords, endWords };
}

export function mayWriteSpan(holding: SpanAssignmentState | null): boolean {
  return holding === 'writes' || holding === 'stops';
}
