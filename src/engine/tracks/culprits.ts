import { regionNamedBy, rootCausesOf } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import { regionTrackId } from '../../model/tracks.ts';
import type { ServerTrack, TrackId } from '../../model/tracks.ts';

/** Returns the tracks that a cause names: the Regions in its chain of waits, and the servers or the view at its root. */
export function tracksNamedBy(
  cause: Pick<Cause, 'says' | 'chain'>,
  servers: readonly ServerTrack[],
  views: readonly { readonly id: TrackId; readonly name: string }[],
): TrackId[] {
  const roots = rootCausesOf(cause);
  const names = new Set(
    roots.flatMap(([, ...parameters]) => parameters.flatMap((each) => String(each).split(', '))),
  );
  const isolated = roots.flatMap((root) => (root[0] === 'cause.zone-cut-off' ? [root[1]] : []));
  return [
    ...[...roots, ...cause.chain].flatMap((each) => regionNamedBy(each) ?? []).map(regionTrackId),
    ...servers.filter(({ process, az }) => names.has(process) || isolated.includes(az)).map(({ id }) => id),
    ...views.filter(({ name }) => names.has(name.split('/').at(-1) ?? '')).map(({ id }) => id),
  ];
}
