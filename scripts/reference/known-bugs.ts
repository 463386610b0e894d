import { KNOWN_BUGS } from '../../src/scenario/library/known-bugs.ts';
import { codes, page, prose, table } from './markdown.ts';

const SLOW_MERGE = [
  '## A slow merge loses changes',
  'The leader of a Region that was merged away can keep publishing a resolved ts for it. A changefeed then skips writes to that range, without an error. ' +
    'Raftide predicted this, and it was reproduced on TiKV 8.5.5 with TiKV-CDC ([the cluster and its limits](../validation.md#method-and-limits)). ' +
    'The scenario is `merge-resolved-ts`, which behaves as TiKV does with `--off R-RTS-HONOUR-DISCARD`.',
  '### Conditions',
  [
    '- The source Region’s leader and one of its two followers are slow to apply a committed PrepareMerge. They keep the old epoch, so CheckLeader still finds a majority.',
    '- The third store is the leader of the target Region. It completes the merge, and accepts writes to the source’s range.',
    '- The changefeed covers the source, but not the target.',
    '- The stall is long enough for the checkpoint to pass those writes.',
  ].join('\n'),
  'When PrepareMerge commits, the leader stops its safe ts with `read_progress.discard()` (`tikv: components/raftstore/src/store/peer.rs`). ' +
    'The leadership check for a resolved ts does not read that flag (`tikv: components/resolved_ts/src/advance.rs`).',
  '### Steps on a real cluster',
  [
    '1. Build TiKV with failpoints. Start three stores with API V2, TiKV-CDC and a downstream cluster. Disable PD’s balancing, merging and slow store eviction.',
    '2. Split the raw keys at `i`, `k` and `m`. Make store 1 the leader of `[i, k)`, and store 3 the leader of `[k, m)`.',
    '3. Create a changefeed over `[i, k)`.',
    '4. On stores 1 and 2, set the failpoint `apply_before_prepare_merge` to `pause`. This only adds a delay. The status port takes `PUT /fail/apply_before_prepare_merge` with that word as the body.',
    '5. Have PD merge the first Region into the second.',
    '6. With a new client, which has no cached route, write one key per second into `[i, k)` for 14 s.',
    '7. Remove the failpoint, with `DELETE` on the same path. Once the checkpoint has passed the writes, read the keys from both clusters.',
  ].join('\n'),
  '### Results',
  table(
    ['case', 'keys lost, as predicted', 'keys lost in each of three real passes'],
    [
      ['The stall lasts 14 s', 'the first 11 of 14', '**the first 11 of 14**'],
      ['The stall lasts 4 s', 'none', 'none'],
      ['Control: the changefeed covers both Regions', 'none', 'none'],
      ['Control: only the leader stalls', 'none', 'none'],
    ],
  ),
  'Every write was acknowledged and could be read upstream. The changefeed stayed `normal`, its checkpoint passed the lost keys, and later keys arrived. ' +
    'Store 1 kept publishing a resolved ts for the absorbed Region. `src/engine/incidents/slow-merge.test.ts` runs the four cases.',
  'Transactions are lost too. The experiment was repeated with table rows, using a plain subscriber instead of the changefeed. All 12 transactions were missing from the stream after a 16 s stall, and both transactions were missing after a 6 s stall. ' +
    'Nothing was lost in the control runs. The results matched the prediction in all three repetitions. TiCDC was not run.',
  'It is not known how often such a stall happens naturally, whether TiCDC or a later TiKV loses rows, or whether R-RTS-HONOUR-DISCARD would fix the bug in real TiKV. A single search found no existing report of this bug, and this project has not filed one.',
];

export function knownBugsPage(): string {
  return page(
    'Known bugs',
    'Each of these bugs in the real systems has a built-in scenario. Most of the scenarios pass by default and fail when the safety rule that prevents the bug is ' +
      'disabled; `raftide rules` says which. More bug reports are reproduced as tests in `src/engine/incidents`. ' +
      'One bug has no report: [a slow merge loses changes](#a-slow-merge-loses-changes).',
    [
      'In the page, **Lessons and scenarios** lists them under **Real bugs**. A search for a report, such as `raftide list tikv#12573`, finds its scenario.',
      table(
        ['bug', 'what happened', 'scenario'],
        KNOWN_BUGS.map(({ reports, happened, stories }) => [
          reports.join(', '),
          prose(happened),
          codes(stories),
        ]),
      ),
      ...SLOW_MERGE,
    ],
  );
}
