import type { Frame, ProcessRow } from '../../model/frame.ts';
import { withStageNames } from '../../model/log.ts';
import { formatDuration } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

export function EtcdCard({ frame, server: { id, health } }: { frame: Frame; server: ProcessRow }) {
  return (
    <Card refName={refTo.process(id)} title={say.lane.etcdTitle} health={health}>
      <EtcdLines frame={frame} />
    </Card>
  );
}

/** Who owns the changefeeds, and for how long. Where etcd runs inside PD, PD's card has these lines. */
export function EtcdLines({ frame: { etcd } }: { frame: Frame }) {
  if (etcd === null) return null;
  if (etcd.ownerProcess === null)
    return (
      <span>
        <span className="text-warn">{say.lane.noOwner}</span> · {say.lane.leases(etcd.leases)}
      </span>
    );
  return (
    <>
      <span>
        {say.lane.owner} {withStageNames(etcd.ownerProcess)}
      </span>
      <span>{say.lane.lease(formatDuration(etcd.ownerLeaseLeftUs))}</span>
    </>
  );
}
