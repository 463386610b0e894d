import type { Region } from '../../../model/region.ts';
import type { Command } from './command.ts';

/** The parts of a Region's epoch that a command depends on. If one has changed since the proposal, apply rejects the command. */
export interface EpochCheck {
  /** True if the command depends on `version`, which splits and merges change. */
  readonly version: boolean;
  /** True if the command depends on `confVer`, which membership changes increase. */
  readonly confVer: boolean;
}

/**
 * The epoch check of each command (`admin_cmd_epoch_lookup` in tikv: components/raftstore/src/store/util.rs). A command that
 * changes a part of the epoch also checks it, so that two proposals made under one epoch cannot both change it:
 *
 *     command           increases
 *     split             version, by the number of new Regions, in all resulting Regions
 *     prepare-merge     version and confVer of the source, by one each
 *     commit-merge      version of the target, to one above the larger of the two
 *     rollback-merge    version of the source, by one
 *     change-peers      confVer, by the number of peers changed
 */
export const EPOCH_CHECKS: Readonly<Record<Command['type'], EpochCheck>> = {
  write: { version: true, confVer: false },
  txn: { version: true, confVer: false },
  split: { version: true, confVer: true },
  'prepare-merge': { version: true, confVer: true },
  'commit-merge': { version: true, confVer: true },
  'rollback-merge': { version: true, confVer: true },
  'change-peers': { version: false, confVer: true },
  'compact-log': { version: false, confVer: false },
};

/** True if a part of the epoch that the command depends on has changed since it was proposed. */
export function outdated({ epoch }: Region, command: Command): boolean {
  const check = EPOCH_CHECKS[command.type];
  if (check.version && command.version !== epoch.version) return true;
  return check.confVer && 'confVer' in command && command.confVer !== epoch.confVer;
}
