import type { RegionId, StoreId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { PD_OPTIONS } from '../settings/pd-options.ts';
import { PD_SCHEDULERS } from '../settings/pd.ts';
import { declareAction, choiceParam, param, SCALE_PARAM } from './declaration.ts';

const REFERENCE_SOURCE = 'pd: tools/pd-ctl/pdctl/command';

/** Actions that change PD's operators, store labels, schedulers, placement rules and settings. */
export const PD_ACTIONS = {
  removeOperator: declareAction({
    words: 'Make PD forget what it is doing to a Region (pd-ctl operator remove).',
    params: { region: param('region', 'the Region') },
    says: ({ region }) => ['do.remove-operator', region],
    example: 'removeOperator region=3',
    source: REFERENCE_SOURCE,
  }),
  labelStore: declareAction({
    words: 'Say in which zone a store counts as being (pd-ctl store label). It stays where it is.',
    params: { store: param('store', 'the store'), zone: param('az', 'the zone that its label names') },
    says: ({ store, zone }) => ['do.label-store', store, zone],
    example: 'labelStore store=3 zone=az-1',
    source: REFERENCE_SOURCE,
  }),
  pdScheduler: declareAction({
    words: 'Switch one of PD’s schedulers or checkers on or off.',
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
      'Keep Region leaders in a zone or out of it, with placement rules (pd-ctl config placement-rules rule-bundle save). It switches the rule checker on.',
    params: {
      az: param('az', 'the zone'),
      where: choiceParam(['in', 'out', 'any'], 'in, out, or any to lift the zone’s rule'),
    },
    says: ({ az, where }) => ['do.place-leaders', az, where],
    example: 'placeLeaders az=az-3 where=out',
    source: 'pd: pkg/schedule/placement/rule_manager.go',
  }),
  pdConfig: declareAction({
    words: 'Change one of PD’s settings while the cluster runs (pd-ctl config set).',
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
  'do.label-store': [store: StoreId, zone: string];
  'do.switch-scheduler': [name: string, state: 'on' | 'off'];
  'do.place-leaders': [zone: string, where: 'in' | 'out' | 'any'];
  'do.set-pd-option': [name: string, value: string];
};

export const pdActionWords: TranslationsFor<PdActionSentences> = {
  'do.remove-operator': (region) => `remove PD's operator of Region ${region}`,
  'do.label-store': (store, zone) => `label store ${store} as in ${zone}`,
  'do.switch-scheduler': (name, state) => `switch PD's ${name} ${state}`,
  'do.place-leaders': (zone, where) =>
    where === 'any'
      ? `lift the rule for leaders in zone ${zone}`
      : `keep leaders ${where === 'in' ? 'in' : 'out of'} zone ${zone}`,
  'do.set-pd-option': (name, value) => `set PD's ${name} to ${value}`,
};
