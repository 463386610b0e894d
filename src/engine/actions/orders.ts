import { must } from '../../base/assert.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { ChangefeedSpec } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { AdminRequest, Order, Step } from '../../systems/pd/msg.ts';
import { specOfChangefeed } from '../../systems/ticdc/index.ts';
import type { CreateChangefeed } from '../../systems/ticdc/msg.ts';
import { liveCapture } from '../servers/captures.ts';
import { pdLeader } from '../servers/pd.ts';

/** Orders that a run gives by itself too: its churn to PD, its document to the captures. */

export const ORDER_BYTES = 128;

/** An order to PD, on the path that `pd-ctl` takes. */
export function askPd(region: RegionId, step: Step | Order, world: World): void {
  const order: AdminRequest = { kind: 'pd.admin', bytes: ORDER_BYTES, region, step };
  world.inject(pdLeader(world), order);
}

export function createChangefeed(
  spec: Omit<ChangefeedSpec, 'atUs'>,
  startTs: CreateChangefeed['spec']['startTs'],
  world: World,
): void {
  world.inject(must(liveCapture(world), 'running capture').id, creationOrder(spec, startTs));
}

export function creationOrder(
  spec: Omit<ChangefeedSpec, 'atUs'>,
  startTs: CreateChangefeed['spec']['startTs'],
  targetTs?: Ts,
  generation = 0,
): CreateChangefeed {
  return {
    kind: 'ticdc.create-changefeed',
    bytes: ORDER_BYTES,
    spec: {
      ...specOfChangefeed(spec, startTs),
      ...(targetTs === undefined ? {} : { targetTs }),
      ...(generation === 0 ? {} : { generation }),
    },
  };
}
