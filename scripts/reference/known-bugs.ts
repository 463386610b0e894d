import { KNOWN_BUGS } from '../../src/scenario/library/known-bugs.ts';
import { codes, page, prose, table } from './markdown.ts';

export function knownBugsPage(): string {
  return page(
    'Known bugs',
    'Each of these bugs of the real systems has a story. Most of the stories pass as they are, and fail when the rule that prevents the bug is ' +
      'switched off; `raftide rules` says which. More reports are replayed as tests, in `src/engine/incidents`.',
    [
      'In the page, **Stories** lists them under **Real bugs**. A search for a report, such as `raftide list tikv#12573`, finds its story.',
      table(
        ['bug', 'what happened', 'story'],
        KNOWN_BUGS.map(({ reports, happened, stories }) => [
          reports.join(', '),
          prose(happened),
          codes(stories),
        ]),
      ),
    ],
  );
}
