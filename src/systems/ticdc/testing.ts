import type { SystemConfig } from '../../model/config.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { CaptureContext } from './capture-context.ts';
import { IdSource } from './capture-context.ts';

/** Returns a context for the first incarnation of capture A. For tests only. */
export function testContext(
  ctx: ActorContext,
  config: SystemConfig,
  off: readonly string[] = [],
): CaptureContext {
  return {
    ctx,
    env: {
      process: 'capture-a',
      capture: 'capture-a#1',
      incarnation: 1,
      upstreamPd: 'pd-1',
      upstreamPdMembers: ['pd-1'],
      recoveryPd: 'r-pd-1',
      config,
      rules: { off },
    },
    ids: IdSource.forIncarnation(1),
    router: new Map(),
  };
}
