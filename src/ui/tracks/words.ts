import type { Frame } from '../../model/frame.ts';
import type { TrackWords } from '../../tracks/labels.ts';
import { zoneName } from '../base/zone-name.ts';
import { tracksEn } from '../strings/en/tracks.ts';
import type { TracksStrings } from '../strings/en/tracks.ts';
import { eventLogText, lazyStrings, tell, namesOf } from '../strings/index.ts';

export function tracksStrings(): TracksStrings {
  return lazyStrings('tracks', tracksEn);
}

/** Returns the Timeline's words in the page's language. `frame` supplies the names of zones and tables. */
export function trackWords(frame: Pick<Frame, 'azs' | 'tables'> | null): TrackWords {
  const names = namesOf(frame);
  return {
    labels: tracksStrings().labels,
    say: (statement) => tell(statement, names),
    event: (event) => eventLogText(event, names),
    zone: zoneName,
  };
}
