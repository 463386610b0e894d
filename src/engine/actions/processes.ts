import type { ZoneId, ProcessId } from '../../model/ids.ts';
import { stopsGracefully } from '../../model/servers.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { isStoreDeclaredFailed } from '../servers/pd.ts';
import { hasDisk } from '../servers/stores.ts';
import { isLostInDisaster, processesToKillInZone, processesToRestart, zoneIds } from '../servers/zones.ts';
import { whyToolCannotRestart } from '../recovery/index.ts';
import type { ActionHandlers, ActionPreconditionState } from './handler.ts';
import { whyNoProcess, whyNoZone } from './refusals.ts';

/** Handlers that kill, stop, restart, pause and resume a process, or cut and restore the power of a zone. */
export const PROCESS_HANDLERS = {
  kill: {
    whyNot: ({ process }, { world }) =>
      whyNoProcess(process, world) ??
      (healthOf(process, world) === 'down' ? ['no.process-already', process, 'down'] : null),
    perform: ({ process }, { world }) => world.kill(process),
  },
  terminate: {
    whyNot: ({ process }, { world }) => {
      const refusal = whyNoProcess(process, world);
      if (refusal !== null) return refusal;
      const target = world.process(process);
      if (!stopsGracefully(target.kind)) return ['no.graceful-shutdown', process];
      if (target.health !== 'up') return ['no.process-health', process, target.health];
      return target.shutdown === null ? null : ['no.process-stopping', process];
    },
    perform: ({ process }, { world }) => world.terminate(process),
  },
  restart: {
    whyNot: ({ process }, { scenario, world, commandState }) =>
      whyNoProcess(process, world) ??
      (needsRestart(world.process(process)) ? null : ['no.process-runs', process]) ??
      (commandState.lost && isLostInDisaster(world.process(process), scenario)
        ? ['no.upstream', process]
        : null) ??
      whyToolCannotRestart(process, { scenario, world, commandState }) ??
      (hasDisk(world.process(process)) ? null : ['no.disk', process]) ??
      (isStoreDeclaredFailed(process, world) ? ['no.store-given-up', process] : null),
    perform: ({ process }, { world }) => world.restart(process),
  },
  pause: {
    whyNot: ({ process }, { world }) => {
      const refusal = whyNoProcess(process, world);
      if (refusal !== null) return refusal;
      const health = healthOf(process, world);
      return health === 'up' ? null : ['no.process-already', process, health];
    },
    perform: ({ process }, { world }) => world.pause(process),
  },
  resume: {
    whyNot: ({ process }, { world }) =>
      whyNoProcess(process, world) ??
      (healthOf(process, world) === 'paused' ? null : ['no.process-not-paused', process]),
    perform: ({ process }, { world }) => world.resume(process),
  },
  killAz: {
    whyNot: ({ az: zone }, state) =>
      whyNoZone(zone, zoneIds(state.scenario, state.world)) ??
      (processesToKillInZone(zone, state.world).length === 0 ? ['no.zone-all-down', zone] : null),
    perform: ({ az: zone }, { world }) => {
      for (const { id } of processesToKillInZone(zone, world)) world.powerOff(id);
    },
  },
  restartAz: {
    whyNot: ({ az: zone }, state) =>
      whyNoZone(zone, zoneIds(state.scenario, state.world)) ??
      (comingBack(zone, state).length === 0 ? ['no.zone-none-down', zone] : null),
    perform: ({ az: zone }, ctx) => {
      for (const { id } of comingBack(zone, ctx)) ctx.world.restart(id);
    },
  },
} satisfies Partial<ActionHandlers>;

/** Returns the processes that restart when a zone's power returns. Processes lost with the upstream cluster stay down. */
function comingBack(
  zone: ZoneId,
  { scenario, world, commandState }: ActionPreconditionState,
): readonly Process[] {
  // A recovery tool does not restart with the power: an operator has to start it.
  const downProcesses = processesToRestart(zone, world).filter(({ kind }) => kind !== 'recovery-tool');
  return commandState.lost
    ? downProcesses.filter((process) => !isLostInDisaster(process, scenario))
    : downProcesses;
}

function needsRestart({ health, shutdown }: Process): boolean {
  return health === 'down' || shutdown === 'stays-down';
}

function healthOf(process: ProcessId, world: World): string {
  return world.process(process).health;
}
