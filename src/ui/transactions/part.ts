/** The entry point of the drawing code that is loaded lazily for a run with transactions. */
export { withTxnLayers } from './chart-layers.ts';
export { paintLocksOnResolvedTsView } from './paint-locks.ts';
export { txnRenderStateOf } from './render-state.ts';
export { lockLegendFor, TxnStageOverlays } from './txn-rows.tsx';
