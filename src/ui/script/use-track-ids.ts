import { useMemo } from 'react';
import type { CaptionPicture } from '../../model/picture.ts';
import type { TrackId } from '../../model/tracks.ts';
import { useTracks } from '../tracks/use-tracks.ts';

/** Returns the tracks that the Timeline has in a picture's range, which include Regions that no longer exist. Empty for other pictures. */
export function useTrackIds({ show, from = 0, to = 0 }: CaptionPicture): TrackId[] {
  const query = useMemo(() => (show === 'tracks' ? { from, to, columns: 1 } : null), [show, from, to]);
  const { tracks } = useTracks(query);
  if (query === null || tracks === null) return [];
  return ['writes', ...[...tracks.lags, ...tracks.regions, ...tracks.servers].map(({ id }) => id)];
}
