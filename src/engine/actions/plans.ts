import { CAPTURE_ORDER_PLANS } from './capture-orders.ts';
import { PD_ORDER_PLANS } from './pd-orders.ts';
import type { OrderPlan } from './plan.ts';
import { REQUEST_PLANS } from './requests.ts';

const PLANS = { ...CAPTURE_ORDER_PLANS, ...PD_ORDER_PLANS, ...REQUEST_PLANS };

/**
 * An admin request to a server (an order), as the name of an `OrderPlan` and its arguments. It is plain data, because state snapshots store
 * the pending requests.
 */
export type OperatorOrder = {
  [K in keyof typeof PLANS]: readonly [K, ...Parameters<(typeof PLANS)[K]>];
}[keyof typeof PLANS];

/** Caches the plan of each admin request, because the plan of a pending request is consulted for every trace record. */
const made = new WeakMap<OperatorOrder, OrderPlan>();

export function planOfOrder(order: OperatorOrder): OrderPlan {
  const known = made.get(order);
  if (known !== undefined) return known;
  const [name, ...given] = order;
  const plan = (PLANS[name] as (...all: readonly unknown[]) => OrderPlan)(...given);
  made.set(order, plan);
  return plan;
}
