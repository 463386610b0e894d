import type { RegionChange } from '../../events/region.ts';
import type { ClusterName, RegionId, StoreId } from '../../ids.ts';
import type { StatementOf, TranslationsFor } from '../statement.ts';

/** Messages for the violations that the Region checks find. `keys` is a range such as `[a, m)`, and an epoch is written `version/confVer`. */
export type RegionViolations = {
  'range-partition.two-ranges': [
    region: RegionId,
    version: number,
    keys: string,
    store: StoreId,
    otherKeys: string,
    other: StoreId,
  ];
  'range-partition.gap': [cluster: ClusterName, keys: string];
  'range-partition.overlap': [
    cluster: ClusterName,
    region: RegionId,
    keys: string,
    other: RegionId,
    otherKeys: string,
  ];
  'range-partition.overlap-on-store': [
    store: StoreId,
    region: RegionId,
    keys: string,
    other: RegionId,
    otherKeys: string,
  ];

  'epoch-arithmetic.first': [
    region: RegionId,
    store: StoreId,
    change: RegionChange,
    entry: number,
    epoch: string,
    rule: EpochRule,
  ];
  'epoch-arithmetic.step': [
    region: RegionId,
    store: StoreId,
    change: RegionChange,
    entry: number,
    before: string,
    epoch: string,
    rule: EpochRule,
  ];

  'split-keys.no-user-key': [region: RegionId, store: StoreId, bytes: number];

  'merge-completeness.late-write': [
    region: RegionId,
    key: string,
    store: StoreId,
    entry: number,
    prepared: number,
  ];
  'merge-completeness.source-gone': [store: StoreId, region: RegionId, source: RegionId, entry: number];
  'merge-completeness.source-behind': [
    store: StoreId,
    region: RegionId,
    source: RegionId,
    entry: number,
    applied: number,
  ];

  'merge-rollback.both': [region: RegionId, entry: number, committed: StoreId, rolledBack: StoreId];
};

/** Messages for how a Region's epoch should have changed. */
export type EpochRules = {
  'epoch.split': [];
  'epoch.change-of-peers': [];
  'epoch.prepare-merge': [];
  'epoch.rollback': [];
  'epoch.commit-merge': [version: number];
  'epoch.restart': [];
  'epoch.never-falls': [];
  'epoch.same-everywhere': [other: string];
};

export type EpochRule = StatementOf<EpochRules>;

export const regionViolations: TranslationsFor<RegionViolations & EpochRules> = {
  'range-partition.two-ranges': (region, version, keys, store, otherKeys, other) =>
    `Region ${region} at version ${version} is ${keys} on store ${store}, but ${otherKeys} on store ${other}`,
  'range-partition.gap': (cluster, keys) =>
    `No Region of the ${nameOf(cluster)} cluster covers the keys ${keys}`,
  'range-partition.overlap': (cluster, region, keys, other, otherKeys) =>
    `Region ${region} ${keys} and Region ${other} ${otherKeys} of the ${nameOf(cluster)} cluster overlap`,
  'range-partition.overlap-on-store': (store, region, keys, other, otherKeys) =>
    `Store ${store} has Region ${region} ${keys} and Region ${other} ${otherKeys}, which overlap`,

  'epoch-arithmetic.first': (region, store, change, entry, epoch, rule) =>
    `Region ${region} on store ${store}: ${change} at entry ${entry} went to ${epoch} (version/confVer): ${rule}`,
  'epoch-arithmetic.step': (region, store, change, entry, before, epoch, rule) =>
    `Region ${region} on store ${store}: ${change} at entry ${entry} went from ${before} to ${epoch} (version/confVer): ${rule}`,
  'epoch.split': 'a split increases only the version',
  'epoch.change-of-peers': 'a membership change increases the confVer by the number of peers it touches',
  'epoch.prepare-merge': 'PrepareMerge increases both by one',
  'epoch.rollback': 'a rollback increases the version by one',
  'epoch.commit-merge': (version) =>
    `CommitMerge makes the version ${version}, one above the higher of the two`,
  'epoch.restart': 'a restart does not change the epoch',
  'epoch.never-falls': 'an epoch never decreases',
  'epoch.same-everywhere': (other) => `another store had ${other} after the same entry`,

  'split-keys.no-user-key': (region, store, bytes) =>
    `Region ${region} on store ${store}: a boundary of ${bytes} bytes is not a complete user key`,

  'merge-completeness.late-write': (region, key, store, entry, prepared) =>
    `Region ${region}: the write to key ${key} through store ${store} took effect at entry ${entry}, after the PrepareMerge at ${prepared}`,
  'merge-completeness.source-gone': (store, region, source, entry) =>
    `store ${store}: Region ${region} absorbed Region ${source} up to entry ${entry}, but the peer of Region ${source} there had already been destroyed`,
  'merge-completeness.source-behind': (store, region, source, entry, applied) =>
    `store ${store}: Region ${region} absorbed Region ${source} up to entry ${entry}, but the peer of Region ${source} there had applied only up to ${applied}`,

  'merge-rollback.both': (region, entry, committed, rolledBack) =>
    `Region ${region}: the merge prepared at entry ${entry} was committed on store ${committed} and rolled back on store ${rolledBack}`,
};

function nameOf(cluster: ClusterName): string {
  return cluster === 'recovery' ? 'downstream' : cluster;
}
