import type { Role } from './types.ts';

const ROLE_NAMES: Readonly<Record<Role, string>> = {
  follower: 'StateFollower',
  'pre-candidate': 'StatePreCandidate',
  candidate: 'StateCandidate',
  leader: 'StateLeader',
};

/** Returns a role's name in the log lines and scripts of etcd-io/raft, such as `StateFollower`. */
export function roleName(role: Role): string {
  return ROLE_NAMES[role];
}
