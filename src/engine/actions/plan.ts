import type { TraceEvent } from '../../model/trace.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { ActionPreconditionState, ActionContext } from './handler.ts';

/** How an operator's request (an order) is sent to a server, and how its effect is detected. */
export interface AdminOrderPlan {
  /**
   * What the request is about, such as one changefeed. Requests with the same subject are sent one after the other, and the run is not idle
   * while a request with a subject is open.
   */
  readonly subject?: string;
  /** If set, the request replaces earlier open requests with the same `subject` instead of waiting for them. */
  readonly replaces?: true;
  /** If set, the request is sent again until it has taken effect, so it must be idempotent. */
  readonly repeats?: true;
  /** Sends the operator's request. May do nothing while no server can take the request. */
  readonly send: (ctx: ActionContext, isFirst: boolean) => void;
  /** Returns whether the operator's request is done, waiting or failed, judged by the cluster's state. Has no side effects. */
  readonly look: (state: ActionPreconditionState, ageUs: number) => AdminOrderStatus;
  /** Detects the end of a request that only a trace event reveals. Returns null if `event` says nothing about the request. */
  readonly hear?: (event: TraceEvent) => AdminOrderStatus | null;
  readonly onDone?: (ctx: ActionContext) => void;
}

export type AdminOrderStatus =
  | 'done'
  | { readonly waits: CancelStatement }
  | { readonly fails: CancelStatement };
