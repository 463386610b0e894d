import { cpuUsage } from 'node:process';

/** Returns this process's CPU time in ms, which other programs do not affect. */
export function cpuMs(): number {
  const { user, system } = cpuUsage();
  return (user + system) / 1_000;
}
