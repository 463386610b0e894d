import type { Action, ActionOf } from '../../../model/command.ts';
import type { ProcessRow } from '../../../model/frame.ts';
import type { NemesisContext } from './target.ts';
import { drawDuration, oneOf } from './chance.ts';

/*
 * Network faults between a caller and a service that it depends on. A link picked at random among all processes would seldom carry traffic,
 * and a service with several members would answer through another member.
 */

type Role = (process: ProcessRow) => boolean;

const upstreamRoleOf =
  (...kinds: readonly ProcessRow['kind'][]): Role =>
  ({ kind, cluster }) =>
    cluster === 'upstream' && kinds.includes(kind);

type Call = readonly [caller: ProcessRow['kind'], service: ProcessRow['kind']];

const CALLS: readonly [Call, ...Call[]] = [
  ['client', 'store'],
  ['client', 'pd'],
  ['store', 'pd'],
  ['pd', 'pd'],
];

const isCapture: Role = ({ kind }) => kind === 'capture';

/** True for a process that a changefeed writes to. */
export const isChangefeedTarget: Role = ({ kind, cluster }) =>
  kind === 'store' ? cluster !== 'upstream' : ['broker', 'object-store', 'sql-server'].includes(kind);

/**
 * Returns network faults between a caller and every member of a service. They either lose messages, so that the caller may repeat work that
 * is already done, or delay them, perhaps until the caller has moved on.
 */
function silence(
  { frame, aim, electionUs, rng }: NemesisContext,
  isCaller: Role,
  isService: Role,
): readonly Action[] {
  const callers = frame.processes.filter(isCaller);
  const caller = (callers.find(({ id }) => id === aim.process) ?? oneOf(callers, rng))?.id;
  if (caller === undefined) return [];
  const addedDelayUs = drawDuration(4 * electionUs, 4, rng);
  const faultOf = oneOf<(service: string) => Pick<ActionOf['fault'], 'fault' | 'with'>>(
    [
      (from) => ({ fault: 'cut-link', with: { from, to: caller, ways: 'one' } }),
      (from) => ({ fault: 'cut-link', with: { from, to: caller } }),
      (to) => ({ fault: 'slow-link', with: { from: caller, to, ways: 'one', addUs: addedDelayUs } }),
      (from) => ({ fault: 'slow-link', with: { from, to: caller, ways: 'one', addUs: addedDelayUs } }),
      (to) => ({ fault: 'lossy-link', with: { from: caller, to, lossPpm: 200_000 } }),
    ],
    rng,
  );
  return frame.processes
    .filter((row) => row.id !== caller && isService(row))
    .map(({ id }) => ({ do: 'fault', id: '', ...faultOf(id) }));
}

/**
 * Makes connections between and within all zones break now and then. That loses single messages at moments that the nemesis does not aim
 * at.
 */
export function flakyNetwork({ frame, rng }: NemesisContext): readonly Action[] {
  const zones = [...new Set(frame.processes.map(({ az }) => `az:${az}`))];
  const lossPpm = oneOf([3_000, 10_000, 30_000], rng);
  return zones.flatMap((from, i) =>
    zones
      .slice(i)
      .map((to): Action => ({ do: 'fault', id: '', fault: 'lossy-link', with: { from, to, lossPpm } })),
  );
}

export const drawSinkLinkFaults = (ctx: NemesisContext) => silence(ctx, isCapture, isChangefeedTarget);

/** Cuts or degrades a capture's links to PD and etcd, to the other captures, or to both, so that it may lose its lease or its owner. */
export const cutOffCapture = (ctx: NemesisContext) =>
  silence(
    ctx,
    isCapture,
    oneOf([upstreamRoleOf('pd', 'etcd'), upstreamRoleOf('pd', 'etcd', 'capture'), isCapture], ctx.rng),
  );

export function drawServiceLinkFaults(ctx: NemesisContext): readonly Action[] {
  const [caller, service] = oneOf(CALLS, ctx.rng);
  return silence(ctx, upstreamRoleOf(caller), upstreamRoleOf(service));
}
