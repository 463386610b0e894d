import { spawnSync } from 'node:child_process';

/** Whether a test of a video may be skipped. */
export function lacksFfmpeg(): boolean {
  return process.env['NEEDS_PROGRAMS'] !== '1' && spawnSync('ffmpeg', ['-version']).status !== 0;
}
