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
  const lives = state.txnLives.filter(({ from }) => from <= state.cursor);
  const followed = followedTxnOf(state);
  const drawn = drawnTxns(frame, {
    lives,
    followed,
    names,
    showsAll: layout.hasLocks && layout.txnStrip === null,
  });
  const taken = new Map<string, (readonly [number, number])[]>();
  for (const { row, extent } of layoutLocks(drawn, frame, layout, axis)) {
    const ref = refTo.peer(row.region, row.store);
    taken.set(ref, [...(taken.get(ref) ?? []), extent]);
  }
  const life = lives.find((each) => txnHasId(each, followed));
  const changes =
    life === undefined || life.end?.is === 'aborted' || frame.changefeeds.length !== 1 ? [] : life.changes;
  const carried = changes
    .filter(({ reached }) => reached === 'prewrite' || reached === 'commit')
    .map(({ key, reached }) => ({ x: axis.xOfRow(key), isCommitted: reached === 'commit' }))
    .sort((a, b) => a.x - b.x);
  const atTarget = life === undefined || changes.length === 0 ? null : targetWords(life);
  return { drawn, lives, followed, names, taken, carried, atTarget };
}

function targetWords(life: TxnTimeline): string {
  const lacking = life.changes.filter(({ reached }) => reached !== 'target');
  const rows = (lacking.length === 0 ? life.changes : lacking).map(({ key }) => rowName(key));
  return say.txn.way[lacking.length === 0 ? 'arrived' : 'lacks'](say.txn.quoted(titleOfTxn(life)), rows);
}
