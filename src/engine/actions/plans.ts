import { CAPTURE_ORDER_PLANS } from './capture-orders.ts';
import { PD_ORDER_PLANS } from './pd-orders.ts';
import type { OrderPlan } from './plan.ts';
import { REQUEST_PLANS } from './requests.ts';

const PLANS = { ...CAPTURE_ORDER_PLANS, ...PD_ORDER_PLANS, ...REQUEST_PLANS };

/** An operator's request to a server, as the name of a plan and its arguments. It is plain data, because keyframes store the open orders. */
export type OperatorOrder = {
  [K in keyof typeof PLANS]: readonly [K, ...Parameters<(typeof PLANS)[K]>];
}[keyof typeof PLANS];

/** Caches the plan of each order, because an open order is consulted for every trace record. */
const made = new WeakMap<OperatorOrder, OrderPlan>();

export function planOfOrder(order: OperatorOrder): OrderPlan {
  const known = made.get(order);
  if (known !== undefined) return known;
  const [name, ...given] = order;
  const plan = (PLANS[name] as (...all: readonly unknown[]) => OrderPlan)(...given);
  made.set(order, plan);
  return plan;
}
