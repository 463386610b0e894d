import type { ViolationStatement } from '../../../model/words/violations/index.ts';

const value = (text: string | null): string => (text === null ? 'nothing' : `“${text}”`);

/** "Now break it": a rule's story with the rule and without it. In captions, `[[|…]]` marks what matters. */
export const breaking = {
  breaking: {
    offer: 'Now break it',
    view: 'With the rule and without it',
    noRule:
      'This story is not about a single rule. For those that are, look in the gallery under Timestamps, Regions or Capture.',
    /** What went wrong, for somebody who sees it for the first time. */
    damage: (says: ViolationStatement): string => {
      switch (says[0]) {
        case 'linearizability.read':
          return `Without the rule, [[|a newer write is lost]]: a read of ${says[1]} still finds ${value(says[3])}.`;
        case 'read-your-writes.older':
          return `Without the rule, [[|a read is stale]]: it finds ${value(says[3])} and not ${value(says[4])}.`;
        case 'linearizability.swapped':
        case 'linearizability.not-swapped':
          return 'Without the rule, [[|two clients win]] where only one can.';
        case 'bank-sum.other-sum':
          return `Without the rule, [[|money ${says[4] > says[7] ? 'appears' : 'vanishes'}]]: ${says[4]} where there were ${says[7]}.`;
        case 'state-machine-safety.other-command':
          return `Without the rule, [[|stores ${says[5]} and ${says[2]} disagree]] about entry ${says[3]} of their log.`;
        case 'checkpoint-soundness.lacks':
          return 'Without the rule, [[|a change is missing]] in the second cluster, although the checkpoint covers it.';
        case 'point-in-time.differs':
          return 'Without the rule, a syncpoint names [[|a state that upstream never had]].';
        case 'store-id.outdated':
          return 'Without the rule, the capture [[|keeps asking for a store that is gone]], and copies nothing.';
        case 'no-loop.came-back':
          return 'Without the rule, [[|a change comes back]] to the cluster that it was copied from.';
        case 'redo-coverage.outrun':
          return 'Without the rule, the second cluster is [[|ahead of the redo log]], which could not make it consistent now.';
        case 'downstream-equality.differs':
          return 'Without the rule, the second cluster ends up [[|with different data]].';
        case 'causality.earlier':
          return `Without the rule, [[|a newer write of ${says[1]} counts as older]]: nobody will read it.`;
        case 'tso-monotonic.granted-again':
          return `Without the rule, ${says[1]} hands out [[|timestamps from the past]].`;
        case 'tso-window.bound-fell':
        case 'tso-window.not-saved':
          return 'Without the rule, PD forgets [[|how far its timestamps have gone]].';
        case 'provider-order.went-back':
          return `Without the rule, store ${says[1]} stamps a write with [[|an old timestamp]].`;
        case 'write-availability.refused':
          return 'Without the rule, [[|writes fail]] as soon as PD is gone.';
        case 'resolved-ts-safety.late-write':
        case 'resolved-ts-safety.sent':
          return 'Without the rule, a store publishes a resolved ts, and [[|an older write follows]].';
        case 'resolved-ts-safety.published':
        case 'resolved-ts-safety.initialized':
          return 'Without the rule, a store publishes a resolved ts [[|before its scan is complete]].';
        case 'resolved-ts-quorum.no-majority':
          return 'Without the rule, a store answers for a Region that [[|it may no longer lead]].';
        case 'resolved-ts-progress.stands-still':
        case 'resolved-ts-progress.never-told':
        case 'resolved-ts-progress.dead-lock':
          return `Without the rule, [[|the replication of Region ${says[1]} stands still]].`;
        case 'snapshot-cut.out-of-order':
          return 'Without the rule, a store sends its changes [[|in the wrong order]].';
        case 'snapshot-cut.not-sent':
          return 'Without the rule, a store [[|leaves a change out]].';
        case 'sink-memory.over-quota':
          return `Without the rule, store ${says[1]} keeps [[|more than its memory allows]] for a slow capture.`;
        case 'single-writer.former-holder':
          return 'Without the rule, [[|two captures write]] the same keys.';
        case 'ddl-order.row-early':
        case 'ddl-order.row-late':
          return `Without the rule, rows and ${says[4]} reach the target [[|in the wrong order]].`;
        case 'ddl-once.again':
          return `Without the rule, ${says[2]} [[|runs a second time]], after newer rows have arrived.`;
        case 'ddl-complete.lost':
          return `Without the rule, ${says[3]} [[|never reaches the target]], and the checkpoint goes on.`;
        case 'tables-covered.checkpoint':
          return `Without the rule, [[|nobody replicates ${says[3]}]], and the checkpoint goes on.`;
        case 'tables-covered.redo':
          return `Without the rule, the redo log [[|lacks rows of ${says[3]}]] that it claims to have.`;
        case 'target-contents.untrue':
          return `Without the rule, ${says[4]} gets [[|a row that upstream never had]].`;
        case 'sink-order.older':
        case 'sink-order.beyond-resolved':
          return 'Without the rule, the second cluster gets changes [[|too early]] or in the wrong order.';
        case 'owner-writes.former-owner':
        case 'owner-writes.went-back':
          return 'Without the rule, [[|a former owner overwrites]] what its successor has stored.';
        case 'gc-safe-point.collected':
          return 'Without the rule, [[|garbage collection removes versions]] that are still needed.';
        case 'txn-atomicity.carried-in-part':
          return 'Without the rule, the second cluster shows [[|half a transaction]].';
        case 'txn-atomicity.half':
        case 'txn-atomicity.never-committed':
        case 'txn-atomicity.told-too-much':
          return 'Without the rule, [[|half a transaction]] stays.';
        case 'election-safety.two-leaders':
        case 'election-safety.other-leader':
          return `Without the rule, Region ${says[1]} has [[|two leaders in one term]].`;
        case 'merge-completeness.late-write':
          return `Without the rule, Region ${says[1]} takes a write [[|after PrepareMerge]].`;
        case 'merge-completeness.source-gone':
        case 'merge-completeness.source-behind':
          return `Without the rule, a merge [[|leaves writes behind]] on store ${says[1]}.`;
        case 'merge-rollback.both':
          return `Without the rule, store ${says[4]} [[|rolls back a merge]] that store ${says[3]} has applied.`;
        case 'stream-content.differs':
          return `Without the rule, ${says[2]} publishes [[|rows that TiKV never had]] at that position.`;
        case 'stream-alignment.took':
          return `Without the rule, the join ${says[2]} [[|mixes rows of two epochs]].`;
        case 'stream-one-epoch.differs':
          return `Without the rule, ${says[2]} restarts with old rows and a newer position: [[|it skips changes]].`;
        case 'stream-epoch-order.not-next':
          return `Without the rule, ${says[2]} restarts from [[|an older epoch than it publishes]].`;
        case 'stream-upstream-first.ahead':
        case 'stream-created-below.ahead':
          return `Without the rule, ${says[2]} is [[|ahead of the view that it reads]].`;
        case 'stream-log-kept.truncated':
          return `Without the rule, [[|changes are truncated]] that ${says[4]} has not read.`;
        case 'leader-calm.lonely':
          return `Without the rule, store ${says[2]} is alone and [[|starts one election after another]].`;
        case 'leader-calm.still-leads':
          return `Without the rule, store ${says[2]} [[|believes that it still leads]], and its clients wait.`;
        default:
          return 'Without the rule, [[|a promise is broken]].';
      }
    },
    working: 'Both runs are being computed …',
    held: (seconds: string) =>
      `Nothing broke: with what was done here, the run holds until ${seconds} s without the rule, too.`,
    failed: (why: string) => `The runs could not be compared: ${why}`,
    withRule: 'With the rule',
    without: 'Without it',
    alsoBroken: 'With the rule (something else breaks here, too)',
    noOrder: 'No order explains it:',
    whatBroke: 'What was broken:',
    lostWrite: (written: string | null, read: string | null) =>
      `${value(written)} was acknowledged before the read began, and the read returned ${value(read)}.`,
    money: 'money only moves between the accounts, so their sum cannot change.',
    twoVersions: 'two stores have applied different entries at the same log index.',
    wrote: (key: string, text: string | null) =>
      text === null ? `delete ${key}` : `write ${key} = ${value(text)}`,
    stamped: (ts: string) => `stamped ${ts}`,
    read: (key: string) => `read ${key}`,
    addsUp: (client: string) => `${client} adds all accounts up`,
    carriedOut: (store: number, line: number) => `Store ${store} applies entry ${line}`,
    ofTerm: (term: number) => `term ${term}`,
    nothing: 'nothing',
    notHere: 'does not happen here',
    upstreamWrites: (key: string) => `${key} is written`,
    secondGets: (key: string) => `The second cluster gets ${key}`,
    saidComplete: 'The checkpoint says that the second cluster is complete',
    upTo: (ts: string) => `up to ${ts}`,
    agree: (seconds: string) => `these steps agree until ${seconds} s`,
    holds: 'the promise holds',
    stopped: 'stopped here',
    ruleOff: 'Rule off:',
    again: 'Play both again',
    lookAround: 'Look around in the broken run',
    next: 'Next rule',
    back: 'Back to the story',
    account: (number: string) => `Account ${number}`,
    together: 'Total',
    inSecond: 'Second cluster',
    waitsFor: (change: string) => `locked: ${change}`,
    line: 'index',
    down: 'down',
    leads: 'leader',
    done: 'applied',
    written: 'not applied yet',
    here: 'First cluster',
    there: 'Second cluster',
    version: (ts: string) => `version of ${ts}`,
    answer: (text: string | null) => `a read got ${value(text)}`,
    unwritten: (key: string) => `No write of ${key} is acknowledged yet.`,
    syncpoint: (moment: string) => `syncpoint at ${moment}`,
    redo: (moment: string) => `redo up to ${moment}`,
    older: 'older',
    newer: 'newer',
  },
} as const;
