import type { Frame } from '../../model/frame.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { TxnTimeline } from '../../model/txn-timeline.ts';
import { refTo } from '../base/refs.ts';
import { displayOptionsOf } from '../../scenario/library/staging.ts';
import type { KeyAxis } from '../stage/key-axis.ts';
import type { StageLayout } from '../stage/layout.ts';
import type { TxnRenderState } from '../stage/render-state.ts';
import type { UiState } from '../state/store.ts';
import { followedTxnOf } from '../state/txn-strip.ts';
import { say } from '../strings/index.ts';
import { drawnTxns, titleOfTxn, txnNamesOf } from '../subjects/transactions.ts';
import { layoutLocks } from './layout-locks.ts';
import { layoutTxnPills } from './layout-pills.ts';
import { layoutLockWaitArrows } from './layout-waits.ts';
import { rowName } from './text.ts';

export function txnRenderStateOf(
  state: UiState,
  frame: Frame,
  layout: StageLayout,
  axis: KeyAxis,
): TxnRenderState {
  const names = txnNamesOf(
    state.commands,
    (state.scenario && displayOptionsOf(state.scenario).mainTxn) ?? null,
  );
  // After a seek backwards, `txnLives` is still that of the later moment until the worker answers, so drop transactions that have not
  // begun.
  const timelines = state.txnLives.filter(({ from }) => from <= state.cursor);
  const followedTxn = followedTxnOf(state);
  const txnsToDraw = drawnTxns(frame, {
    timelines,
    followed: followedTxn,
    names,
    showsAll: layout.hasLocks && layout.txnStrip === null,
  });
  const occupiedExtents = new Map<string, (readonly [number, number])[]>();
  const marks = layoutLocks(txnsToDraw, frame, layout, axis);
  const pills = layoutTxnPills(txnsToDraw, marks, layout, axis, state.cursor);
  for (const { row, extent } of marks) {
    const ref = refTo.peer(row.region, row.store);
    occupiedExtents.set(ref, [...(occupiedExtents.get(ref) ?? []), extent]);
  }
  const timeline = timelines.find((each) => txnHasId(each, followedTxn));
  const changes =
    timeline === undefined || timeline.end?.is === 'aborted' || frame.changefeeds.length !== 1
      ? []
      : timeline.changes;
  const carriedRows = changes
    .filter(({ reached }) => reached === 'prewrite' || reached === 'commit')
    .map(({ key, reached }) => ({ x: axis.xOfRow(key), isCommitted: reached === 'commit' }))
    .sort((a, b) => a.x - b.x);
  const atTarget = timeline === undefined || changes.length === 0 ? null : targetWords(timeline);
  return {
    drawn: txnsToDraw,
    timelines,
    followed: followedTxn,
    names,
    taken: occupiedExtents,
    waitLabels: layoutLockWaitArrows(pills, txnsToDraw, marks, { layout, axis }).flatMap(
      ({ label }) => label ?? [],
    ),
    carried: carriedRows,
    atTarget,
  };
}

function targetWords(timeline: TxnTimeline): string {
  const pendingChanges = timeline.changes.filter(({ reached }) => reached !== 'target');
  const rows = (pendingChanges.length === 0 ? timeline.changes : pendingChanges).map(({ key }) =>
    rowName(key),
  );
  return say.txn.way[pendingChanges.length === 0 ? 'arrived' : 'lacks'](
    say.txn.quoted(titleOfTxn(timeline)),
    rows,
  );
}
