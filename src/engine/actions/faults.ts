import { AssertionError } from '../../base/assert.ts';
import type { FaultKind, FaultParams } from '../../faults/index.ts';
import { findFault } from '../../faults/index.ts';
import type { ActionOf } from '../../model/command.ts';
import { zoneOfEndpoint } from '../../model/fault-targets.ts';
import type { ProcessId, ZoneId } from '../../model/ids.ts';
import { injectableErrorsOf } from '../../model/target-errors.ts';
import type { WriteRefusal } from '../../model/target-errors.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import { beginRecoveryCheck } from '../liveness/index.ts';
import { zoneIds } from '../servers/zones.ts';
import type { ActionHandlers } from './handler.ts';
import { whyNoProcess, whyNoZone } from './refusals.ts';
import { setLoad } from './run.ts';
import { rollBackOpenTxns } from './txn.ts';
import { isEndless } from '../../scenario/workloads/traits.ts';

/** Handlers that begin and heal the faults of the catalogue. The kernel combines the effects of the active faults. */
export const FAULT_HANDLERS = {
  fault: {
    whyNot: (action, { scenario, world, commandState }) => {
      if (commandState.faults.some(({ id }) => id === action.id)) return ['no.fault-twice', action.id];
      const kind = findFault(action.fault);
      if (!kind.ok) return kind.error;
      const params = kind.value.check(action.with);
      if (!params.ok) return params.error;
      const zones = zoneIds(scenario, world);
      for (const param of kind.value.params) {
        const value = params.value[param.name];
        if (typeof value !== 'string') continue;
        const refusal = whyNoSubject(param.type, value, zones, world);
        if (refusal !== null) return refusal;
      }
      const [effect] = kind.value.effects(params.value, { zones });
      return effect?.type === 'writes-refused' ? whyNoError(effect, world) : null;
    },
    perform: (action, { scenario, world, commandState }) => {
      const { id, fault } = action;
      const { kind, params } = checked(action);
      const says = kind.says(params);
      commandState.faults = [...commandState.faults, { id, fault, says, since: world.now }];
      world.trace('', { kind: 'fault.began', id, fault, says });
      world.beginFault(id, kind.effects(params, { zones: zoneIds(scenario, world) }));
    },
    says: (action) => {
      const { kind, params } = checked(action);
      return ['do.begin-fault', action.id, kind.says(params)];
    },
  },
  heal: {
    whyNot: ({ id }, { commandState }) =>
      commandState.faults.some((fault) => fault.id === id) ? null : ['no.fault', id],
    perform: ({ id }, { world, commandState }) => {
      for (const { fault, says } of commandState.faults.filter((each) => each.id === id))
        world.trace('', { kind: 'fault.healed', id, fault, says });
      commandState.faults = commandState.faults.filter((each) => each.id !== id);
      world.healFault(id);
    },
  },
  reroll: { whyNot: () => null, perform: ({ salt }, { world }) => world.reroll(salt) },
  expectRecovery: {
    whyNot: (_, { scenario, commandState }) =>
      commandState.isContinued || scenario.workload.some(isEndless) ? ['no.endless-load'] : null,
    perform: (_, ctx) => {
      // A workload that plans a number of operations would never end without load.
      if (ctx.commandState.load?.times === 0) setLoad(1, ctx);
      rollBackOpenTxns(ctx);
      beginRecoveryCheck(ctx);
    },
  },
} satisfies Partial<ActionHandlers>;

/** Refuses a fault parameter that names a zone or process that does not exist. An endpoint can be either. */
function whyNoSubject(
  type: FaultKind['params'][number]['type'],
  value: string,
  zones: readonly ZoneId[],
  world: World,
): RefusalStatement | null {
  if (type === 'az') return whyNoZone(value, zones);
  if (type === 'process') return whyNoProcess(value, world);
  if (type !== 'endpoint') return null;
  const zone = zoneOfEndpoint(value);
  return zone === null ? whyNoProcess(value, world) : whyNoZone(zone, zones);
}

/**
 * Returns why a fault that makes a changefeed's target reject writes is impossible: the process is no such target, or cannot return this
 * error for this kind of write. Null if it is possible.
 */
function whyNoError(
  { process, error, on }: WriteRefusal & { readonly process: ProcessId },
  world: World,
): RefusalStatement | null {
  const target = world.process(process);
  const errors = injectableErrorsOf(target);
  if (errors.length === 0) {
    const targets = [...world.allProcesses()].filter((each) => injectableErrorsOf(each).length > 0);
    return ['no.target-fault', process, targets.map(({ id }) => id).join(', ')];
  }
  if (!errors.includes(error)) return ['no.target-error', process, error, errors.join(', ')];
  return on === 'metadata' && target.kind === 'sql-server' ? ['no.target-metadata', process] : null;
}

/** Returns the kind and the parsed parameters of a fault action, which must have been validated. */
function checked(action: ActionOf['fault']): { readonly kind: FaultKind; readonly params: FaultParams } {
  const kind = findFault(action.fault);
  if (!kind.ok) throw new AssertionError(kind.error.join(' '));
  const params = kind.value.check(action.with);
  if (!params.ok) throw new AssertionError(params.error.join(' '));
  return { kind: kind.value, params: params.value };
}
