import type { Value } from './agreement.ts';

export interface Difference {
  readonly figures: readonly [string, ...string[]];
  readonly reason: string;
  /**
   * Set if docs/validation.md lists the difference, because it could change an operator's decision: what its first figure measures, and the
   * simulated range, which a test keeps current.
   */
  readonly shown?: { readonly what: string; readonly today: readonly Value[]; readonly unit: string };
}

/** Every figure that disagrees with the real cluster. Correct the model from the real source code, or add the reason here. Tune no constant. */
export const DIFFERENCES: readonly Difference[] = [
  {
    figures: ['ticdc-pd-kill.peakLag', 'ticdc-pd-kill.usualAfter'],
    shown: { what: 'PD’s leader is killed under TiCDC: peak lag', today: [13, 17], unit: 's' },
    reason:
      'The real stores switched to the new PD leader only after 19 to 23 s. They probably look for it only when a request fails, and the cluster was idle.',
  },
  {
    figures: [
      'ticdc-zone-cut.tables',
      'ticdc-owner-from-worker+resign.tables',
      'ticdc-owner-from-worker+drain.tables',
    ],
    reason:
      'The real counts vary from pass to pass, or list tables that the owner only prepares to move or has not taken stock of. No table is written elsewhere.',
  },
  {
    figures: [
      'zone-30s.worstLag',
      'zone-30s.caughtUpAfter',
      'zone-30s.harm',
      'power-30s.worstLag',
      'power-30s.caughtUpAfter',
      'power-30s.harm',
      'power-5s.harm',
      'pd-leader-alone.capturesLost',
      'pd-leader-alone.storeResolvedWorstAge',
      'leader-zone.capturesLost',
    ],
    shown: { what: 'A zone is cut off for 30 s: peak lag', today: [30, 39], unit: 's' },
    reason:
      'An unresponsive PD member blocks each owner for up to 20 s, in both TiCDC and Raftide. TiKV-CDC waits up to 30 s, and its capture then often exits.',
  },
  {
    figures: [
      'pd-kill.worstLag',
      'pd-kill.checkpointStall',
      'pd-kill.capturesLost',
      'pd-stop.capturesLost',
      'pd-stop.exits',
      'all-pd-down.exits',
    ],
    shown: { what: 'PD’s leader is killed: peak lag', today: [19, 21], unit: 's' },
    reason:
      'An etcd error that TiCDC 8.5 would retry makes a TiKV-CDC capture lose its session and often exit.',
  },
  {
    figures: ['pd-stop.checkpointStall', 'pd-stop.worstLag', 'pd-stop.storeResolvedWorstAge'],
    shown: { what: 'PD’s leader is frozen: stall of the checkpoint', today: [28, 30], unit: 's' },
    reason:
      'Both TiKV-CDC captures lost their sessions and restarted. In Raftide, one keeps its session, becomes the owner and blocks on the frozen member, following TiCDC’s source code. This was not tested with a real TiCDC.',
  },
  {
    figures: ['all-pd-down.caughtUpAfter'],
    shown: { what: 'All of PD restarts: time to catch up', today: [5, 7], unit: 's' },
    reason:
      'After 28 s, PD knew the leaders of at most 2 of 10 Regions, so the changefeed could not subscribe. The cause is unknown.',
  },
  {
    figures: ['downstream-cut.caughtUpAfter', 'downstream-cut.worstLag', 'downstream-cut.leavesNormalAfter'],
    shown: { what: 'The downstream cluster is cut off for 50 s: time to catch up', today: [1, 2], unit: 's' },
    reason:
      'The real changefeed stays `normal`, while Raftide’s becomes `pending`. The real retries probably block while connecting, which client-go does not count toward its 40 s retry budget.',
  },
  {
    figures: ['owner-term.keyGoneAfter'],
    reason:
      'The measurement: both owners delete their capture key at once, but Raftide’s figure counts until the next owner sees that.',
  },
  {
    figures: ['worker-term.checkpointStall', 'worker-term.worstLag'],
    reason:
      'The real checkpoint stalled about 2 s longer, although the span restarted within 0.6 s on both sides. The cause is unknown.',
  },
  {
    figures: ['capture-from-pd.checkpointStall', 'capture-from-pd.worstLag'],
    shown: { what: 'A capture is cut from PD: stall of the checkpoint', today: [2], unit: 's' },
    reason:
      'TiKV-CDC reports progress through etcd. Raftide’s captures tell the owner directly, as TiCDC’s do.',
  },
  {
    figures: [
      'rest.spans',
      'capture-joins.spans',
      'worker-kill.spansWithoutIt',
      'worker-term.spansWithoutIt',
      'worker-stop.spansWithoutIt',
      'owner-kill.spansWithoutIt',
      'owner-term.spansWithoutIt',
      'owner-stop.spansWithoutIt',
    ],
    shown: { what: 'Spans on each of two captures', today: ['2+2'], unit: '' },
    reason: 'TiKV-CDC makes one span of a changefeed, as `spans: 1` does here.',
  },
  {
    figures: ['idle.checkpointLag', 'pause-resume.caughtUpAfter', 'store-term.worstLag'],
    shown: { what: 'No writes: median lag', today: [6.8], unit: 's' },
    reason:
      'Raftide’s stores run their resolved-ts rounds in lockstep, which explains 0.3 s. The rest is unexplained.',
  },
  {
    figures: ['zone-8s.worstLag', 'zone-8s.checkpointAgainAfter', 'out-of-store.worstLag'],
    shown: { what: 'A zone is cut off for 8 s: peak lag', today: [16, 17], unit: 's' },
    reason: 'Not known.',
  },
  {
    figures: ['store-pair.checkpointStall'],
    shown: { what: 'Two stores are cut from each other: stall of the checkpoint', today: [1], unit: 's' },
    reason:
      'For up to a minute, TiKV keeps waiting for a quorum for Regions whose leadership it has lost (`progresses` in `tikv: components/resolved_ts/src/advance.rs`). This looks like a bug, and has not been reported.',
  },
  {
    figures: [
      'zone-2s.outage',
      'leader-zone.writesAgainAfter',
      'capture-from-pd.registersAgainAfter',
      'owner-alone.registersAgainAfter',
    ],
    shown: { what: 'A zone is cut off for 2 s: pause of writes', today: [2], unit: 's' },
    reason:
      'Real connections take longer to recover, probably because of backoff: a client’s after 4 to 5 s, and a capture’s after 7 to 9 s.',
  },
  {
    figures: ['client-from-store.failedWrites', 'client-from-store.outage'],
    shown: { what: 'Only the client is cut from a store: failed writes', today: [0], unit: '' },
    reason:
      'The real elections came after 33 to 49 s, often too late for the client’s 40 s retry budget. The cause is unknown.',
  },
  {
    figures: [
      'no-majority.readGivesUp',
      'no-majority.lockGivesUp',
      'no-majority.commitGivesUp',
      'no-majority.outcomes',
    ],
    shown: { what: 'No majority: time until a read gives up', today: [40], unit: 's' },
    reason:
      'A call to a dead store blocks for 5 s on each of client-go’s four connections that has never been used. With previously used connections, the results agree.',
  },
  {
    figures: ['crowd.locksPerCommit'],
    shown: {
      what: 'Contention without fair locking: lock requests for each commit',
      today: [3.9, 4.1],
      unit: '',
    },
    reason:
      'Many real requests waited for the store’s full 1 s lock timeout, probably in undetected deadlocks.',
  },
  {
    figures: ['rest.checkpointEvery'],
    reason:
      'The real checkpoint moves in smaller steps. Raftide’s stores run their resolved-ts rounds in step; with staggered rounds the figure agrees.',
  },
  {
    figures: ['store-term.electedAfter'],
    reason:
      'After SIGTERM, a real store’s leaders moved within 0.6 to 3.9 s. Raftide’s PD begins at its next patrol, within a second; a real scheduler that has been idle probably looks less often.',
  },
  {
    figures: [
      'power-5s.writesAgainAfter',
      'two-stores-down.writesAgainAfter',
      'two-stores-down.caughtUpAfter',
    ],
    reason:
      'Probably the measurement: these count from when the last store answers again. A real store takes seconds to start, and Raftide’s takes none.',
  },
  {
    figures: ['capture-from-stores.connectionBreaksAfter'],
    reason: 'A real capture notices a cut later, probably because it sends so little.',
  },
  {
    figures: ['dead-async.readerWaitsOptimistic', 'dead-two-phase.writerWaits'],
    reason:
      'A real lock expires by its observer’s last TSO, which an idle client renews every 2 s. Raftide uses the client’s clock.',
  },
  {
    figures: ['gc.refusedAfter'],
    reason: 'A real client polls the GC safe point every 10 s, so it refuses a read below it later.',
  },
];

export const differenceOf = (figureId: string): Difference | undefined =>
  DIFFERENCES.find(({ figures }) => figures.includes(figureId));
