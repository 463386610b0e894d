import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { mainTxnOf } from '../narration/txn-staging.ts';
import type { KeyAxis } from '../stage/key-axis.ts';
import type { StageLayout } from '../stage/layout.ts';
import type { TxnScene } from '../stage/scene.ts';
import type { UiState } from '../state/store.ts';
import { followedTxnOf } from '../state/txn-strip.ts';
import { drawnTxns, txnNamesOf } from '../subjects/transactions.ts';
import { layoutLocks } from './layout-locks.ts';

export function txnSceneOf(state: UiState, frame: Frame, layout: StageLayout, axis: KeyAxis): TxnScene {
  const names = txnNamesOf(state.commands, mainTxnOf(state.scenario?.id ?? ''));
  // After a seek back, the lives are those of the later moment until the worker has answered.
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
  return { drawn, lives, followed, names, taken };
}
