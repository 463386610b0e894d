/** What the stage fetches for a run with transactions. */
export { withTxnLayers } from './chart-layers.ts';
export { LockLegend } from './glyph.tsx';
export { paintHeld } from './paint-held.ts';
export { txnSceneOf } from './scene.ts';
export { TxnRows } from './txn-rows.tsx';
