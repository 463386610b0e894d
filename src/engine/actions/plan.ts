import type { TraceEvent } from '../../model/trace.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { ActionSituation, ActionContext } from './handler.ts';

/** How an order is sent, and how its effect is detected. */
export interface OrderPlan {
  /** Orders with the same subject are sent one after the other. The run is not idle while an order with a subject is open. */
  readonly subject?: string;
  /** If set, the order replaces earlier open orders on its subject instead of waiting for them. */
  readonly replaces?: true;
  /** If set, the order is sent again until it is done, so it must be idempotent. */
  readonly repeats?: true;
  /** Sends the order. Does nothing while no server can take it. */
  readonly send: (on: ActionContext, isFirst: boolean) => void;
  /** Returns the order's status, judged by the cluster's state. Has no side effects. */
  readonly look: (at: ActionSituation, ageUs: number) => OrderStatus;
  /** Detects an end that only a trace event reveals. Returns null if `event` says nothing about the order. */
  readonly hear?: (event: TraceEvent) => OrderStatus | null;
  readonly onDone?: (on: ActionContext) => void;
}

export type OrderStatus = 'done' | { readonly waits: CancelStatement } | { readonly fails: CancelStatement };
