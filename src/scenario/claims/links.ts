import type { PublishedDesignId } from '../library/designs.ts';

/** The flags of the throughput claim's trade-off. Its short load starts at 1 s, once the capture has subscribed to every Region. */
const THROUGHPUT_PLOT =
  '--over workload.threads=16,32,64 --over workload.targetOpsPerS=0 --over workload.startAtUs=1s --over workload.endAtUs=1200ms --figures opsPerS,writeP50Ms --until 3s';

/** The ids of each published design's claims, in order, each with a link to a view that shows its figures. */
export const CLAIM_LINKS = {
  'rawkv-cdc': {
    maxTs: '#/design/rawkv-cdc/1?stop=6',
    secondValue: '#/design/rawkv-cdc/4?stop=4',
    backup: '#/br-restore-then-follow?t=10s',
    rawLag: '#/ycsb-a?t=9s&range=2s-9s',
    latency: '#/design/rawkv-cdc/5?stop=3',
    throughput: `#/ycsb-a?vary=${THROUGHPUT_PLOT.replaceAll(' ', '%20')}&point=own:32`,
  },
  ticdc: {
    watermark: '#/design/ticdc/3?stop=3',
    commitOrder: '#/design/ticdc/6?stop=4',
    duplicates: '#/mq-consumer?t=8s',
    sinks: '#/many-changefeeds?t=14s',
    moves: '#/capture-joins?t=7.9s&range=2s-7.9s',
    failover: '#/capture-joins?t=20s&range=14s-20s',
  },
  undo: {
    tsoMap: '#/design/undo/2?stop=3',
    rollBack: '#/design/undo/3?stop=6',
    undoSql: '#/design/undo/3?stop=2',
    rpo: '#/dr-undo?t=12s',
    rto: '#/dr-undo?t=12s',
  },
  'partial-checkpoints': {
    slowView: '#/ckpt-global-vs-partial?t=20s',
    barrierStream: '#/ckpt-barrier-rpc?t=6.5s',
    viewLog: '#/design/partial-checkpoints/2?stop=2',
    policies: '#/design/partial-checkpoints/3?stop=3',
    unconnected: '#/ckpt-two-databases?t=5.4s',
    connected: '#/design/partial-checkpoints/4?stop=3',
  },
  'follower-replication': {
    traffic: '#/design/follower-replication/5?stop=1',
    ownLog: '#/fr-vs-leader?t=5s',
    deadAgent: '#/fr-agent-crash?t=4.9s&range=3s-4.9s',
    zones: '#/fr-zone-change?t=4.9s&range=3.9s-4.9s',
    diskRead: '#/fr-async-fetch?t=5s&range=4s-5s',
  },
} as const satisfies Record<PublishedDesignId, Record<string, string>>;

export type ClaimId = {
  [Design in PublishedDesignId]: keyof (typeof CLAIM_LINKS)[Design];
}[PublishedDesignId];

export function claimLinksOf(design: PublishedDesignId): readonly (readonly [ClaimId, string])[] {
  return Object.entries(CLAIM_LINKS[design]) as [ClaimId, string][];
}
