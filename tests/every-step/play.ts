import type { Engine } from '../../src/engine/index.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { US_PER_MS as MS, type SimTime } from '../../src/model/time.ts';
import { encodeLink } from '../../src/scenario/link/codec.ts';
import { isServer, type Cell } from './cells.ts';
import type { Operation, Script } from './operations.ts';
import { actionOf, KEYS, scenarioOf } from './scenario.ts';

const BOUNCE = { downUs: 50 * MS, watchedUs: 1_500 * MS };
/** The load outlasts the fault by this much. */
const AFTER_US = 300 * MS;
/** What is sent this soon after a step must be lost in an isolation, and not only delayed. */
const STEP_US = 500 * MS;
const RECOVERY_TRIES = 3;

export interface Played {
  readonly events: number;
  readonly isViolated: boolean;
  /** Null if every check held and the cluster recovered. */
  readonly failure: string | null;
}

/** Plays a cell: the fault, writes and reads, healing, and then the checks. */
export async function play(operation: Operation, cell: Cell, off: readonly string[]): Promise<Played> {
  const { step, victim, fault } = cell;
  const end = step.at + (fault === 'bounce' ? BOUNCE.watchedUs : operation.faultUs);
  const engine = engineOf(scenarioOf(operation, off, end + AFTER_US), false);
  let problem: string | null;
  try {
    problem = problemOf(engine, operation, cell, end);
  } catch (error) {
    problem = String(error);
  }
  const [violation] = engine.violations;
  const why = violation?.check ?? problem;
  const played = { events: engine.events, isViolated: violation !== undefined };
  if (why === null) return { ...played, failure: null };
  const link = await encodeLink(engine.doc);
  return {
    ...played,
    failure: `step "${step.kind}" at ${step.at} µs, ${fault} ${victim}: ${why}\n${link.ok ? link.value : link.error}`,
  };
}

/** Why the run has no verdict; null if it has one. */
function problemOf(engine: Engine, operation: Operation, cell: Cell, end: SimTime): string | null {
  const { at } = cell.step;
  const act = (text: string) => engine.act(actionOf(text)).ok;
  const tool = { hasGivenUp: false };
  const cut = { hasHeld: false, hasBroken: false };
  engine.observe({
    onRecord: ({ event: { kind } }) => {
      tool.hasGivenUp ||= /^recovery\.(refused|failed)/.test(kind);
      cut.hasHeld ||= kind === 'net.waiting' && engine.at < at + STEP_US;
      cut.hasBroken ||= kind === 'net.connection-lost';
    },
  });
  engine.expectCommands(true);
  engine.advance(at);
  const { begin, heal } = actionsOf(cell, operation, engine);
  if (!begin.map(act).includes(true)) return 'the fault was refused';
  const script: Script = [
    ...heal.map((text) => [cell.fault === 'bounce' ? at + BOUNCE.downUs : end, text] as const),
    ...(operation.workload.length === 0 ? probes(at, end) : []),
    ...(operation.mends ?? []).map((text) => [end, text] as const),
  ];
  for (const [moment, text] of script.toSorted(([a], [b]) => a - b)) {
    engine.advance(moment);
    act(text);
  }
  engine.advance(end + AFTER_US);
  if (cell.fault === 'isolate' && cut.hasHeld && !cut.hasBroken)
    return 'the cut was too short to break a connection';
  engine.expectCommands(false);
  for (let tries = 0; tries < RECOVERY_TRIES; tries++) {
    // An operator starts a tool again that the fault has made give up.
    if (tool.hasGivenUp && operation.action !== null) tool.hasGivenUp = !act(operation.action);
    if (!act('expectRecovery')) return 'the recovery could not be judged';
    while (engine.isCheckingRecovery && !engine.ended) engine.advance(engine.at + 100 * MS);
    if (!tool.hasGivenUp) return engine.isCheckingRecovery ? 'no verdict' : null;
  }
  return 'the tool gave up';
}

function probes(from: SimTime, to: SimTime): Script {
  return Array.from({ length: 1 + Math.floor((to - from) / (500 * MS)) }, (_, round) => {
    const at = from + 2 + round * 500 * MS;
    return KEYS.flatMap((key): Script => [
      [at, `put key=${key} value=${round + 1}`],
      [at + 20 * MS, `get key=${key}`],
    ]);
  }).flat();
}

function actionsOf({ victim, fault, message }: Cell, { faultUs }: Operation, engine: Engine) {
  const faults = (...kinds: string[]) => ({
    begin: kinds.map((kind, i) => `fault id=cell-${i} fault=${kind}`),
    heal: kinds.map((_, i) => `heal id=cell-${i}`),
  });
  switch (fault) {
    case 'bounce':
    case 'crash':
      return { begin: [`kill process=${victim}`], heal: [`restart process=${victim}`] };
    case 'freeze':
      return { begin: [`pause process=${victim}`], heal: [`resume process=${victim}`] };
    case 'isolate': {
      const others = engine.frame().processes.filter(({ id }) => id !== victim && isServer(id));
      return faults(...others.map(({ id }) => `cut-link from=${victim} to=${id}`));
    }
    case 'stall-disk':
      return faults(`stall-disk process=${victim}`);
    case 'stall-apply':
      return faults(`stall-lane process=${victim} lane=apply`);
    case 'hold':
      return { begin: [`delayMessage message=${message} byUs=${faultUs}`], heal: [] };
  }
}
