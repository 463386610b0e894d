import { US_PER_MS } from '../../model/time.ts';
import { FAST_TIMERS_SPEEDUP } from '../../model/timers.ts';
import type { ScenarioCommand } from '../document/document.ts';

/**
 * The commands that each built-in scenario had in any build of 0.1.0: an action, then its times in milliseconds. Links of that release do
 * not say which commands a user added. Later links do, so this table never changes.
 */
const FORMER_SCRIPTS: Readonly<Record<string, string>> = {
  'a-store-dies': 'kill 3750, restart 7000',
  'ack-before-disk': 'fault 3000, kill 3400, heal 3500, restart 3600 7000',
  'address-reused': 'addStore 1000 3500, deleteStore 1500 4000, transferLeader 6000',
  'alerts-fire': 'kill 1500, restart 10000, fault 11000, heal 26000',
  'async-commit': 'fault 2000, heal 3000',
  'az-move': 'movePeer 1000, pdScheduler 3000',
  balance: 'splitRegion 1000 1300 1600 1900 2200, pdScheduler 3000',
  'both-directions': 'kill 2500, restart 3000',
  'br-restore-then-follow': 'backup 2000, restore 3000, createChangefeed 4000',
  'capture-joins': 'addCapture 2000 5000, kill 8000 14000',
  'cas-sent-twice': 'fault 990, cas 1000, heal 6000, get 9000',
  'ckpt-backfill': 'sql 2500 10500 15000, slowView 12500',
  'ckpt-barrier-rpc': 'fault 2500, failActor 6700',
  'ckpt-global-vs-partial': 'slowView 3000 14000',
  'ckpt-query-epoch': 'slowView 2000 15500, sql 5500 7500 9500 11500 13500 17500 19500',
  'ckpt-retention': 'kill 3500, restart 8000, sql 12000',
  'ckpt-slow-view': 'slowView 3000 12000',
  'ckpt-two-databases': 'kill 3500 9500, restart 5500 11500, sql 9000',
  'ckpt-upload-fails': 'failUpload 3900, failCommit 6900, sql 9500',
  'ckpt-view-fails': 'failActor 3250, kill 5500, sql 7500, restart 8500',
  'ckpt-whole-way': 'sql 7500 9500',
  'collected-too-early': 'pauseChangefeed 3000, resumeChangefeed 8500',
  'ddl-behind-index': 'ddl 1000 13000',
  'ddl-by-name': 'ddl 2000 4500, pauseChangefeed 7000, updateChangefeed 7500, resumeChangefeed 8000',
  'ddl-column-first': 'ddl 2000 4000, kill 2500, restart 3800',
  'ddl-every-kind': 'ddl 1500 2500 3500 4500 5500 6500 8000',
  'ddl-index-stops-checkpoint': 'ddl 2000 8000',
  'ddl-job-lock': 'fault 1900 3050, ddl 2000, heal 8000',
  'ddl-lost-alter':
    'kill 0 6000, restart 100 300, drainCapture 1500, fault 3000, ddl 3200, resignOwner 200, moveSpan 1500',
  'ddl-no-way-back': 'ddl 2100, disaster 6700, recover 8000 10000',
  'ddl-paused-midway':
    'kill 0, restart 100 300, drainCapture 1500, fault 3000, ddl 3200, pauseChangefeed 6000, heal 6000, resumeChangefeed 7000, resignOwner 200, moveSpan 1500',
  'ddl-truncated-twice':
    'kill 0, restart 100 300, drainCapture 1500, fault 3000, ddl 3200, resignOwner 200 8700, heal 8700, moveSpan 1500',
  'deaf-leader': 'fault 1500',
  'deposed-reader': 'put 1000 5000, fault 2000, get 8000 9000',
  'dr-flashback': 'fault 5200, disaster 5900, heal 6000, recover 8000',
  'dr-gc-too-short': 'fault 5200, disaster 5900, heal 6000, recover 8000',
  'dr-nothing': 'fault 5200, disaster 5900, heal 6000',
  'dr-redo': 'fault 5200, disaster 5900, heal 6000, recover 8000',
  'dr-store-outage': 'kill 3000, restart 7000',
  'dr-switchover': 'switchover 3000',
  'dr-syncpoint': 'fault 5200, disaster 5900, heal 6000',
  'dr-syncpoint-race': 'kill 3150 3300 3500',
  'dr-undo': 'fault 5200, disaster 5900, heal 6000, recover 8000',
  'first-light':
    'transferLeader 8000, splitRegion 16000, kill 26000 56000, restart 38000 62000, mergeRegion 48000',
  'forgotten-lease':
    'put 1500 5750 5800, fault 2000 5000 5100, kill 5000 5100, restart 5020 5120, get 4950 5800 5850',
  'former-owner': 'fault 0 4150, heal 500, moveSpan 2000 4000 6700, resignOwner 5200',
  'fr-2-2-1': 'transferLeader 4000',
  'fr-agent-crash': 'kill 3000, restart 5000',
  'fr-agent-partition': 'fault 3000, heal 5500',
  'fr-async-fetch': 'kill 2000, restart 4000',
  'fr-late-read': 'kill 1000 2800, restart 2000, fault 2600',
  'fr-own-ack': 'put 500 1600 2200, fault 1500, kill 1650 2250, heal 1700 2300, get 5000, restart 6000',
  'fr-zone-change': 'movePeer 2000, labelStore 5000',
  'full-hands': 'fault 2000, kill 3500, heal 5000',
  'h1-transfer-without-flush': 'fault 500, put 3000 3300, heal 3050, transferLeader 3100, get 3500',
  'h10-failed-flush': 'fault 2900, put 2950 4000 5600, transferLeader 3000, heal 6000, get 7500',
  'h11-pd-falls-back': 'fault 2500 2900, resignPd 3000 5600, put 5000 6100, transferLeader 5590, get 7000',
  'h12-clear-after-insert':
    'fault 500, put 3000 3110 3120 3130 3140 3150 3160 3170 3180 3190 3200 3210 3220, heal 3050, transferLeader 3100, get 3500',
  'h2-flush-too-late': 'fault 500 3050, put 3000 3200, heal 3050 3900, transferLeader 3100, get 4500',
  'h3-flush-too-early': 'fault 2900, transferLeader 3000 3700, heal 4300, put 4350',
  'h4a-stamped-before-elected':
    'fault 500 3010, put 3000 3020, heal 3050 3500, transferLeader 3100, get 3900',
  'h4b-stamped-then-deposed': 'fault 3000, put 3050 3400, transferLeader 3100 5000, heal 5500',
  'h5-merge-without-flush': 'fault 500, put 3000 3600, heal 3050, mergeRegion 3100, get 4500',
  'h6-merge-on-one-store':
    'fault 500, heal 1500, put 2000 4200, transferLeader 2100, mergeRegion 3300, get 4500',
  'h7-snapshot-without-max-ts': 'fault 500, put 3000 5000, addPeer 3100, transferLeader 4500, get 5300',
  'h8-lock-after-ts': 'fault 3000, heal 4000',
  'half-committed': 'fault 0 3500, kill 3600, heal 6000, restart 6000',
  'hlc-merge': 'fault 500, put 3000 3450, mergeRegion 3050, get 4500',
  'hlc-resolved-ts': 'fault 500 3400, put 1000 3800, transferLeader 3500, heal 4000',
  'hlc-split': 'fault 500, put 3000 4000, splitRegion 3100, transferLeader 3700, get 4300',
  'hlc-transfer': 'fault 500, put 3000 3300, transferLeader 3050, get 3500',
  'hlc-unapplied': 'fault 500 2900, put 3000 6500, kill 3100, heal 6000, get 7000',
  'incomplete-log': 'put 500 2800, fault 1000 1500, transferLeader 1050, heal 4000, get 6000',
  'joint-halves': 'put 500 2500, fault 900 1030 1700 2550, movePeer 1000, heal 5000, get 7000',
  large: 'kill 1200, restart 3200',
  'late-feed': 'fault 2300 4200, heal 3300 5000',
  'late-heartbeat': 'fault 1500 2200, get 2100 5600 6200, pause 2200, resume 5600 6300, heal 7500',
  'late-lock': 'fault 0, heal 4500',
  'late-status': 'fault 3000, heal 9500',
  'lease-in-merge': 'fault 2000, mergeRegion 2200, put 3000, heal 5000',
  'locks-before-feed': 'fault 0',
  'lonely-candidate': 'fault 1000, heal 10000',
  'lost-lease': 'fault 3000, heal 9000',
  'majority-lost': 'loseDisk 2000, removeFailedStores 5000',
  'many-changefeeds': 'kill 4000, restart 10000',
  'merge-crash-in-snapshot':
    'fault 1000 1800 4900, mergeRegion 1200, heal 5000 6500, kill 6400, restart 6600',
  'merge-generations':
    'fault 1000 1500, mergeRegion 1200 3600, removeOperator 1700, splitRegion 1800, heal 2600 5000',
  'merge-meets-transfer':
    'splitRegion 1000 1000.6 7000, removeOperator 1000.3 1500.3, transferLeader 1500, mergeRegion 1500.6 4100, kill 4000, restart 5500',
  'merge-resolved-ts': 'fault 2000, mergeRegion 2300, put 4000, heal 6000',
  'merge-restart': 'fault 1000, mergeRegion 1200, kill 1600, restart 1900 6000, heal 5900',
  'merge-rollback-minority': 'fault 1000 1400, mergeRegion 1200, removePeer 1800, heal 1500 2000 5000 5200',
  'merge-subscribed-twice': 'mergeRegion 2500',
  'merged-away': 'fault 2000, mergeRegion 2200, heal 3000 3600',
  'mq-consumer': 'drainCapture 3000, kill 4000, restart 7000, moveSpan 3000',
  'old-observation': 'fault 3000, pauseChangefeed 3200, resumeChangefeed 4000, heal 4897',
  'old-term-entry':
    'put 500 2800 2810 2820 2830 2840 2850, fault 1000 1500 2770 2900 3100 3450 3500, transferLeader 1050, get 2730, heal 3500 6500 11000, kill 6400, restart 11000',
  'one-batch-twice': 'batchPut 2000 3000, get 4000',
  'one-lock-holds-all': 'fault 2000, put 2200 4000, transferLeader 2800, heal 8000',
  'one-write':
    'put 500 1100 2100 3100, fault 1000 2000 3000, heal 1400 2400 3500, kill 3400, restart 3600, get 6000',
  'owner-switch': 'moveSpan 2000 4300, fault 4000, resignOwner 5000, heal 7000',
  'pd-failover-and-back': 'fault 2500, resignPd 3000 5200',
  'pd-late-save': 'fault 2500, heal 9000',
  'pd-leader-paused': 'pause 3000, resume 7000',
  'read-across-split': 'put 800, fault 2000, splitRegion 2100, removePeer 5000, get 6500, heal 7000',
  'read-before-own-term': 'put 500 1600, get 1450 2800, fault 1500 2000 2360, transferLeader 1550, heal 3500',
  'reads-follower-waits':
    'fault 1000 2000 3000 5000, heal 1700 2700 4500 5800 6500, transferLeader 5000, read 5450',
  'reads-lock-holds-safe-ts': 'fault 1900 3400, kill 3450, heal 3700, transferLeader 5000, restart 7000',
  'reads-through-merge':
    'fault 1900 3400 8800, kill 3450, heal 3700 12000, mergeRegion 4700 9000, restart 6000, splitRegion 7000, transferLeader 8000',
  'reads-too-old': 'setReads 6000',
  'reads-zone-cut': 'fault 6000 12000, heal 12000 14500',
  'resolved-ts': 'fault 5000, put 5100, heal 9000',
  'rts-before-init': 'kill 2900',
  'rts-lock-free': 'fault 2000, put 2200 3000, heal 5000',
  'scan-meets-split': 'splitRegion 3600',
  'silent-store': 'pause 2000',
  'slow-capture': 'pause 2000, resume 4000',
  'slow-disk-evicted': 'fault 1500, heal 6000',
  'slow-sink-backpressure': 'fault 2000, heal 7000',
  'span-hot-key': 'splitSpans 4000 8000 12000',
  'split-behind-leader': 'put 1500 6000, fault 2000, splitRegion 2300, heal 7500',
  'split-vote': 'put 500 1200, fault 800, kill 1000, heal 5000',
  'sql-sink': 'drainCapture 3000, fault 4000, kill 5000 6000 6500, restart 10000, moveSpan 3000',
  'stale-leader': 'fault 2000 2300, heal 8500',
  'storage-sink': 'drainCapture 3000, kill 5250 5450 6000, restart 9000, moveSpan 3000',
  'store-lost': 'kill 1500',
  'store-replaced': 'addStore 1500, deleteStore 2500',
  'stuck-lock': 'fault 0, kill 2200, heal 2200, restart 10000',
  'stuck-quorum': 'fault 2000, addPeer 2200, transferLeader 8000',
  'target-says-no': 'fault 2000 7000, heal 5000 18000, ddl 7000, resumeChangefeed 21000',
  'two-feeds': 'pauseChangefeed 3400',
  'txn-bank': 'splitRegion 2000, transferLeader 3000 4000',
  'txn-deadlock': 'txnBegin 1000 1500, txnUpdate 1000 1500 2000 2500, txnCommit 3200',
  'txn-follow': 'txnBegin 2200 2201.5 4000, txnUpdate 2200 2201.5 4000, txnCommit 2200 2201.5 4000',
  'txn-large-sink': 'txnBegin 2000, txnUpdate 2000, txnCommit 2000',
  'txn-lock-holds-resolved-ts': 'fault 4369.5 4395 4399, kill 4400 4425.5, heal 6000, restart 6000',
  'txn-lock-lost':
    'txnBegin 1000 4500, txnUpdate 1000 4500, kill 1800, txnCommit 4500 5300 6000, restart 6500',
  'txn-locks-move':
    'txnBegin 1000 6000, txnUpdate 1000 2600 4000 6000, splitRegion 1800, transferLeader 3200, mergeRegion 4600, txnCommit 6000 6600',
  'txn-long-or-large': 'txnBegin 1000 5000, txnUpdate 1000 5000, txnCommit 7000 13000',
  'vote-before-disk': 'fault 3000 6000, kill 3200 6050, heal 6100 10000, restart 6200',
  'write-without-pd': 'kill 1700, restart 2100',
  'zombie-writer': 'pause 2415, resume 8500',
};

/** True if a command was in the story's script in release 0.1.0, on the story's own timers or on production timers. */
export function wasInFirstReleaseScript(story: string, { at, do: action }: ScenarioCommand): boolean {
  const scriptEntry = FORMER_SCRIPTS[story]?.split(', ').find((each) => each.startsWith(`${action} `)) ?? '';
  const commandTimes = scriptEntry
    .split(' ')
    .slice(1)
    .map((ms) => Math.round(Number(ms) * US_PER_MS));
  return commandTimes.some((us) => at === us || at === us * FAST_TIMERS_SPEEDUP);
}
