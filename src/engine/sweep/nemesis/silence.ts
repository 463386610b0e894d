import type { Action } from '../../../model/command.ts';
import type { ProcessRow } from '../../../model/frame.ts';
import type { Scene } from './aim.ts';
import { oneOf } from './chance.ts';

/*
 * A caller hears nothing from a service that it depends on. A link drawn among all processes seldom carries anything, and a service
 * with several members answers through another.
 */

type Role = (process: ProcessRow) => boolean;

const upstream =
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

/** Whatever a changefeed writes to. */
export const isTarget: Role = ({ kind, cluster }) =>
  kind === 'store' ? cluster !== 'upstream' : ['broker', 'object-store', 'sql-server'].includes(kind);

/** Mostly only the answers are lost, so the caller repeats what has already been done. */
function silence({ frame, aim, rng }: Scene, isCaller: Role, isService: Role): readonly Action[] {
  const callers = frame.processes.filter(isCaller);
  const to = (callers.find(({ id }) => id === aim.process) ?? oneOf(callers, rng))?.id;
  if (to === undefined) return [];
  const ways = oneOf(['one', 'one', 'both'], rng);
  return frame.processes
    .filter((row) => row.id !== to && isService(row))
    .map(({ id: from }) => ({ do: 'fault', id: '', fault: 'cut-link', with: { from, to, ways } }));
}

export const silentTarget = (scene: Scene) => silence(scene, isCapture, isTarget);

/** It loses its lease, its owner, or both. */
export const cutOffCapture = (scene: Scene) =>
  silence(
    scene,
    isCapture,
    oneOf([upstream('pd', 'etcd'), upstream('pd', 'etcd', 'capture'), isCapture], scene.rng),
  );

export function silentService(scene: Scene): readonly Action[] {
  const [caller, service] = oneOf(CALLS, scene.rng);
  return silence(scene, upstream(caller), upstream(service));
}
