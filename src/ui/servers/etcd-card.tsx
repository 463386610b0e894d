import type { Frame, ProcessRow } from '../../model/frame.ts';
import { formatDuration } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import { processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

export function EtcdCard({ frame, server: { id, health } }: { frame: Frame; server: ProcessRow }) {
  return (
    <Card refName={refTo.process(id)} title={say.lane.etcdTitle} health={health}>
      <EtcdLines frame={frame} />
    </Card>
  );
}

/** Shows which capture is the TiCDC owner, and the time left on its lease. If etcd runs inside PD, these lines are on PD's card. */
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
        {say.lane.owner} {processName(etcd.ownerProcess)}
      </span>
      <span>{say.lane.lease(formatDuration(etcd.ownerLeaseLeftUs))}</span>
    </>
  );
}
