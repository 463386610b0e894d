import type { FaultEffect } from '../model/fault-effect.ts';
import type { FaultKind } from './fault.ts';
import { zoneParam, checkParams, paramText } from './fault.ts';

const params = [zoneParam('az', 'the zone to isolate')];

/** The fault that isolates a zone: its processes can reach each other, but nobody outside. */
export const partitionZoneFault: FaultKind = {
  id: 'partition-az',
  about: 'Isolates a zone from all other zones. Traffic within the zone is not affected.',
  source: 'jepsen: jepsen/src/jepsen/nemesis.clj',
  params,
  example: { az: 'az-1' },
  check: (given) => checkParams('partition-az', params, given),
  says: (given) => ['fault.zone-cut-off', paramText(given, 'az')],
  effects: (given, world) => {
    const zone = paramText(given, 'az');
    return world.zones
      .filter((other) => other !== zone)
      .flatMap((other): FaultEffect[] => [
        { type: 'link-cut', from: `az:${zone}`, to: `az:${other}` },
        { type: 'link-cut', from: `az:${other}`, to: `az:${zone}` },
      ]);
  },
};
