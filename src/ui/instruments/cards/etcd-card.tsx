import type { Frame } from '../../../model/frame.ts';
import { formatDuration } from '../../../model/time.ts';
import { refTo } from '../../base/refs.ts';
import { describe } from '../../state/describe.ts';
import type { Rect } from '../../base/geometry.ts';
import { say } from '../../strings/index.ts';
import { Card, Health } from './card.tsx';
import { Zone } from './zone.tsx';

export function EtcdCard({ frame, box }: { frame: Frame; box: Rect }) {
  const { etcd } = frame;
  if (etcd === null) return null;
  const server = frame.processes.find((candidate) => candidate.id === etcd.process);
  const health = server?.health ?? 'up';
  return (
    <Card
      box={box}
      refName={refTo.process(etcd.process)}
      name={describe(frame, refTo.process(etcd.process))?.name ?? etcd.process}
      down={health === 'down'}
      paused={health === 'paused'}
    >
      <div className="flex items-baseline justify-between gap-2">
        <span className="text-xs font-semibold">{say.lane.etcdTitle}</span>
        {health === 'up' ? <Zone frame={frame} zone={server?.az} /> : <Health health={health} />}
      </div>
      <div className="mt-[3px] truncate text-2xs text-ink-2">
        {etcd.ownerProcess === null ? (
          <span className="text-warn">{say.lane.noOwner}</span>
        ) : (
          `${say.lane.owner} ${etcd.ownerProcess}`
        )}
      </div>
      <div className="truncate text-2xs text-ink-3">
        {etcd.ownerProcess === null
          ? say.lane.leases(etcd.leases)
          : say.lane.lease(formatDuration(etcd.ownerLeaseLeftUs))}
      </div>
    </Card>
  );
}
