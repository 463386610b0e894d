import { CDC_ADMIN_ORDER_PLANS } from './capture-orders.ts';
import { PD_ADMIN_ORDER_PLANS } from './pd-orders.ts';
import type { AdminOrderPlan } from './plan.ts';
import { TRACED_REQUEST_PLANS } from './requests.ts';

const PLANS = { ...CDC_ADMIN_ORDER_PLANS, ...PD_ADMIN_ORDER_PLANS, ...TRACED_REQUEST_PLANS };

/**
 * An admin request to a server (an order), as the name of an `AdminOrderPlan` and its arguments. It is plain data, because state snapshots store
 * the pending requests.
 */
export type AdminOrder = {
  [K in keyof typeof PLANS]: readonly [K, ...Parameters<(typeof PLANS)[K]>];
}[keyof typeof PLANS];

/** Caches the plan of each admin request, because the plan of a pending request is consulted for every trace record. */
const planCache = new WeakMap<AdminOrder, AdminOrderPlan>();

export function planOfAdminOrder(order: AdminOrder): AdminOrderPlan {
  const cachedPlan = planCache.get(order);
  if (cachedPlan !== undefined) return cachedPlan;
  const [name, ...given] = order;
  const plan = (PLANS[name] as (...all: readonly unknown[]) => AdminOrderPlan)(...given);
  planCache.set(order, plan);
  return plan;
}
