import type { RegionId, StoreId, ZoneId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { PD_OPTIONS } from '../settings/pd-options.ts';
import { PD_SCHEDULERS } from '../settings/pd.ts';
import { declareAction, choiceParam, param, SCALE_PARAM } from './declaration.ts';

const REFERENCE_SOURCE = 'pd: tools/pd-ctl/pdctl/command';

/** Actions that change PD's operators, store labels, schedulers, placement rules and settings. */
export const PD_ACTIONS = {
  removeOperator: declareAction({
    words: 'Cancel the PD operator on a Region (pd-ctl operator remove).',
    params: { region: param('region', 'the Region') },
    says: ({ region }) => ['do.remove-operator', region],
    example: 'removeOperator region=3',
    source: REFERENCE_SOURCE,
  }),
  labelStore: declareAction({
    words: 'Change the zone label of a store (pd-ctl store label). The store does not physically move.',
    params: { store: param('store', 'the store'), zone: param('az', 'the new zone label') },
    says: ({ store, zone }) => ['do.label-store', store, zone],
    example: 'labelStore store=3 zone=az-1',
    source: REFERENCE_SOURCE,
  }),
  pdScheduler: declareAction({
    words: 'Enable or disable a PD scheduler or checker.',
    params: {
      name: choiceParam(PD_SCHEDULERS, `one of ${PD_SCHEDULERS.join(', ')}`),
      state: choiceParam(['on', 'off'], 'on or off'),
    },
    says: ({ name, state }) => ['do.switch-scheduler', name, state],
    example: 'pdScheduler name=balance-leader state=on',
    source: REFERENCE_SOURCE,
  }),
  placeLeaders: declareAction({
    words:
      'Keep Region leaders in a zone or out of it, with placement rules (pd-ctl config placement-rules rule-bundle save). This enables the rule checker.',
    params: {
      az: param('az', 'the zone'),
      where: choiceParam(['in', 'out', 'any'], 'in, out, or any to remove the zone’s rule'),
    },
    says: ({ az, where }) => ['do.place-leaders', az, where],
    example: 'placeLeaders az=az-3 where=out',
    source: 'pd: pkg/schedule/placement/rule_manager.go',
  }),
  pdConfig: declareAction({
    words: 'Change a PD setting online (pd-ctl config set).',
    params: {
      name: choiceParam(PD_OPTIONS, `one of ${PD_OPTIONS.join(', ')}`),
      value: param('text', 'a number, MiB for a size, or a time such as 10s'),
      scale: SCALE_PARAM,
    },
    says: ({ name, value }) => ['do.set-pd-option', name, value],
    example: 'pdConfig name=max-store-down-time value=10m',
    source: REFERENCE_SOURCE,
  }),
};

export type PdActionSentences = {
  'do.remove-operator': [region: RegionId];
  'do.label-store': [store: StoreId, zone: ZoneId];
  'do.switch-scheduler': [name: string, state: 'on' | 'off'];
  'do.place-leaders': [zone: ZoneId, where: 'in' | 'out' | 'any'];
  'do.set-pd-option': [name: string, value: string];
};

export const pdActionWords: TranslationsFor<PdActionSentences> = {
  'do.remove-operator': (region) => (n) => `remove the PD operator on ${n.region(region)}`,
  'do.label-store': (store, zone) => (n) => `label ${n.store(store)} with ${n.zone(zone)}`,
  'do.switch-scheduler': (name, state) => `${state === 'on' ? 'enable' : 'disable'} PD's ${name}`,
  'do.place-leaders': (zone, where) => (n) =>
    where === 'any'
      ? `remove the leader placement rule for ${n.zone(zone)}`
      : `keep leaders ${where === 'in' ? 'in' : 'out of'} ${n.zone(zone)}`,
  'do.set-pd-option': (name, value) => `set PD's ${name} to ${value}`,
};
