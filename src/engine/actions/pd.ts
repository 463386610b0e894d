import { must } from '../../base/assert.ts';
import { whereLeadersAre, zoneWithLeaders } from '../../model/placement/leader-zones.ts';
import { readPdOption, pdOptionRange } from '../../model/settings/pd-options.ts';
import { simulatedTextOf } from '../../scenario/document/real-values.ts';
import type { RemoveOperator } from '../../systems/pd/msg.ts';
import { pdLeader, pdOf } from '../servers/pd.ts';
import type { ActionHandlers } from './handler.ts';
import { ADMIN_MESSAGE_BYTES, tell } from './orders.ts';
import { whyPdIsUnavailable } from './refusals.ts';

/** Handlers of the `pd-ctl` actions that configure PD or remove an operator. */
export const PD_HANDLERS = {
  removeOperator: {
    whyNot: ({ region }, { world }) =>
      whyPdIsUnavailable(world) ?? (pdOf(world).state.isBusy(region) ? null : ['no.operator', region]),
    perform: ({ region }, { world }) => {
      const order: RemoveOperator = { kind: 'pd.remove-operator', bytes: ADMIN_MESSAGE_BYTES, region };
      tell(pdLeader(world), order, world);
    },
  },
  labelStore: {
    whyNot: ({ store, zone }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      const label = pdOf(world).state.zoneOf(store);
      if (label === null) return ['no.store', store];
      return label === zone ? ['no.label-change', store, zone] : null;
    },
    perform: ({ store, zone }, { give }) => give(['label', store, zone]),
  },
  pdScheduler: {
    whyNot: ({ name, state }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      const isEnabled = pdOf(world).state.schedulers().includes(name);
      return isEnabled === (state === 'on') ? ['no.scheduler-change', name, state] : null;
    },
    perform: ({ name, state }, { give }) => give(['scheduler', name, state === 'on']),
  },
  placeLeaders: {
    whyNot: ({ az: zone, where }, { world }) => {
      const pdRefusal = whyPdIsUnavailable(world);
      if (pdRefusal !== null) return pdRefusal;
      const { patrol, stores } = pdOf(world).state;
      if (whereLeadersAre(patrol.picture.leaderZones, zone) === where)
        return ['no.leader-zone-change', zone, where];
      const obstacle =
        where === 'any' ? null : patrol.picture.leaderZoneObstacle({ zone, where }, stores.all());
      if (obstacle === 'no-store')
        return ['no.store-for-rule', zone, where === 'in' ? 'leader' : 'followers'];
      return obstacle === null ? null : ['no.voter-in-rules', zone];
    },
    perform: ({ az: zone, where }, { give, world }) =>
      give(['leaders', zone, where, zoneWithLeaders(pdOf(world).state.patrol.picture.leaderZones)]),
  },
  pdConfig: {
    whyNot: ({ name, value }, { world }) =>
      whyPdIsUnavailable(world) ??
      (name === 'max-replicas' && !pdOf(world).state.followsMaxReplicas ? ['no.default-rule'] : null) ??
      (readPdOption(name, value) === null
        ? ['no.store-option-value', name, value, ...pdOptionRange(name)]
        : null),
    // Refuse `max-replicas=0` from an operator. Only a document may use 0, which there means the initial replica count.
    whyNotAnew: ({ name, value }) =>
      name === 'max-replicas' && Number(value) === 0
        ? ['no.store-option-value', name, value, ...pdOptionRange(name)]
        : null,
    perform: (action, { give, scenario }) => {
      const value = readPdOption(action.name, simulatedTextOf(action, scenario));
      give(['config', action.name, must(value, 'a value that was judged')]);
    },
  },
} satisfies Partial<ActionHandlers>;
