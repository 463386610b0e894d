import type { Frame } from '../../model/frame.ts';
import { withDisplayNames } from '../../model/log.ts';
import type { TrackWords } from '../../tracks/labels.ts';
import { describeCause } from '../base/cause-text.ts';
import { zoneName } from '../base/zone-name.ts';
import { tracksEn } from '../strings/en/tracks.ts';
import type { TracksStrings } from '../strings/en/tracks.ts';
import { eventLogText, lazyStrings } from '../strings/index.ts';

export function tracksStrings(): TracksStrings {
  return lazyStrings('tracks', tracksEn);
}

/** Returns the Timeline's words in the page's language. `frame` supplies the names of zones and tables. */
export function trackWords(frame: Pick<Frame, 'azs' | 'tables'> | null): TrackWords {
  const names = frame ?? { azs: [], tables: null };
  return {
    labels: tracksStrings().labels,
    say: (statement) => (typeof statement === 'string' ? statement : describeCause(statement, names)),
    event: (event) => withDisplayNames(eventLogText(event)),
    zone: zoneName,
  };
}
