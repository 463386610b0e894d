import { must } from '../../base/assert.ts';
import type { StoryId } from './catalogue.ts';

/** Bugs of the real systems that a story replays. `npm run docs` writes docs/protocols/known-bugs.md from this list. */

export interface KnownBug {
  /** The bug's public reports. docs/protocols/README.md#sources explains the short names. */
  readonly reports: readonly string[];
  readonly happened: string;
  readonly stories: readonly StoryId[];
}

export const KNOWN_BUGS: readonly KnownBug[] = [
  {
    reports: ['tikv#12573'],
    happened:
      'A get after two puts returned the first value, because a new leader wrote before flushing its TSO cache.',
    stories: ['h2-flush-too-late'],
  },
  {
    reports: ['migration#196'],
    happened:
      'Changes were lost after a leader transfer, because the store flushed its TSO cache before winning the election.',
    stories: ['h3-flush-too-early'],
  },
  {
    reports: ['tikv#12697'],
    happened: 'A merge caused the same problem as a leader transfer without a timestamp flush.',
    stories: ['h5-merge-without-flush'],
  },
  {
    reports: ['tikv#13520'],
    happened: 'Writes were assigned timestamps before the store had confirmed its leadership.',
    stories: ['h4a-stamped-before-elected'],
  },
  {
    reports: ['tikv#13550'],
    happened: 'A get missed a compare-and-swap that was assigned its timestamp before acquiring the latch.',
    stories: ['h9-cas-order'],
  },
  {
    reports: ['tikv#12970'],
    happened: 'Writes failed as soon as PD was down: a store cached only one batch of timestamps.',
    stories: ['write-without-pd'],
  },
  {
    reports: ['pd#4885'],
    happened: 'PD’s timestamps moved backward after it lost and regained leadership.',
    stories: ['pd-failover-and-back'],
  },
  {
    reports: ['pd#9171'],
    happened: 'A PD member saved a timestamp bound after it had lost leadership.',
    stories: ['pd-late-save'],
  },
  {
    reports: ['tikv#6460'],
    happened: 'A peer mistook an earlier, rolled-back merge for the current one, and data was lost.',
    stories: ['merge-generations'],
  },
  {
    reports: ['tikv#6584'],
    happened: 'A minority rolled back a merge that had already completed on another store.',
    stories: ['merge-rollback-minority'],
  },
  {
    reports: ['tikv#7027'],
    happened: 'A crash while a snapshot replaced Regions lost both the old and the new Regions.',
    stories: ['merge-crash-in-snapshot'],
  },
  {
    reports: ['tikv#5868'],
    happened: 'After a restart, a merging Region accepted writes and dropped its log.',
    stories: ['merge-restart'],
  },
  {
    reports: ['tikv#8056'],
    happened: 'The source Region’s leader served lease reads while the target Region accepted writes.',
    stories: ['lease-in-merge'],
  },
  {
    reports: ['tikv#15035'],
    happened: 'A restarted store voted immediately, while the old leader was still serving lease reads.',
    stories: ['forgotten-lease'],
  },
  {
    reports: ['tikv#1682'],
    happened: 'A read that waited during a split was served for keys that had moved to the other Region.',
    stories: ['read-across-split'],
  },
  {
    reports: ['tikv#6340', 'etcd#7332'],
    happened: 'A new leader served reads before it knew the commit index.',
    stories: ['read-before-own-term'],
  },
  {
    reports: ['etcd#20418'],
    happened: 'A delayed response to an old heartbeat confirmed a leader that had been replaced.',
    stories: ['late-heartbeat'],
  },
  {
    reports: ['tikv#12156'],
    happened: 'A resolved ts was sent before the incremental scan had finished.',
    stories: ['rts-before-init'],
  },
  {
    reports: ['tikv#7390'],
    happened: 'A leader that had lost its quorum kept publishing resolved ts.',
    stories: ['stale-leader'],
  },
  {
    reports: ['tikv#17248'],
    happened: 'After an error, a scan still sent changes for its subscription.',
    stories: ['scan-meets-split'],
  },
  {
    reports: ['tikv#15567'],
    happened: 'One unresponsive store delayed the resolved ts of all Regions by 5 s per round.',
    stories: ['silent-store'],
  },
  {
    reports: ['tikv#19768'],
    happened: 'The resolved ts stalled while writes committed. The issue is open.',
    stories: ['stuck-quorum'],
  },
  {
    reports: ['tikv#12262'],
    happened: 'One of two subscribers unsubscribed early, and the other stopped receiving changes.',
    stories: ['two-feeds'],
  },
  {
    reports: ['tikv#7356'],
    happened: 'Subscribers were not notified that their Region had been merged away.',
    stories: ['merged-away'],
  },
  {
    reports: ['migration#194'],
    happened: 'The sorter reordered a put and a delete with the same timestamp.',
    stories: ['one-batch-twice'],
  },
  {
    reports: ['tiflow#6550'],
    happened: 'After an owner change, two captures wrote the same table.',
    stories: ['owner-switch'],
  },
  {
    reports: ['tiflow#1260'],
    happened: 'A DDL was lost when the owner crashed between saving its checkpoint and executing it.',
    stories: ['ddl-lost-alter'],
  },
  {
    reports: ['tiflow#6927'],
    happened: 'A new owner executed a TRUNCATE again, deleting rows written after it.',
    stories: ['ddl-truncated-twice'],
  },
  {
    reports: ['tiflow#10682'],
    happened: 'A DDL timed out behind an index build in TiDB, and was queued repeatedly.',
    stories: ['ddl-behind-index'],
  },
  {
    reports: ['tiflow#9582'],
    happened: 'A DDL error failed the changefeed immediately instead of being retried.',
    stories: ['target-says-no'],
  },
  {
    reports: ['tiflow#7682'],
    happened: 'A changefeed that was paused during a schema change lost a table.',
    stories: ['ddl-paused-midway'],
  },
  {
    reports: ['tiflow#3607'],
    happened: 'A table that was renamed to match the filter was not replicated.',
    stories: ['ddl-by-name'],
  },
  {
    reports: ['tiflow#11714'],
    happened: 'A schema change was dropped because one with a larger version had committed before it.',
    stories: ['ddl-column-first'],
  },
  {
    reports: ['tiflow#9440'],
    happened: 'A capture kept writing after its lease had expired.',
    stories: ['zombie-writer'],
  },
  {
    reports: ['tiflow#12162'],
    happened: 'A capture kept using a store’s old ID after a new store had reused its address.',
    stories: ['address-reused'],
  },
  {
    reports: ['tiflow#10925'],
    happened: 'After a restart, a sink wrote without its source ID, and changes looped back to their origin.',
    stories: ['both-directions'],
  },
  {
    reports: ['tikv#17939'],
    happened: 'A store whose disk hung kept its leaders, and all their writes hung with it.',
    stories: ['slow-disk-evicted'],
  },
  {
    reports: ['tikv#10483'],
    happened: 'Two of three replicas were permanently lost, so their Regions could never elect a leader.',
    stories: ['majority-lost'],
  },
];

const REPOSITORIES: Readonly<Record<string, string | undefined>> = {
  tikv: 'tikv/tikv',
  pd: 'tikv/pd',
  migration: 'tikv/migration',
  tiflow: 'pingcap/tiflow',
  etcd: 'etcd-io/etcd',
};

/** Returns the GitHub URL of a report such as `tikv#12573`. GitHub redirects the issue URL if the number is a pull request. */
export function reportUrl(report: string): string {
  const [name = '', number] = report.split('#');
  return `https://github.com/${must(REPOSITORIES[name], `the repository of ${report}`)}/issues/${number}`;
}

export function bugsOf(story: StoryId): readonly KnownBug[] {
  return KNOWN_BUGS.filter(({ stories }) => stories.includes(story));
}
