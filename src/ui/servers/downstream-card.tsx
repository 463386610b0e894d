import type { ChangefeedRow, DownstreamRow, Frame } from '../../model/frame.ts';
import type { Delivery } from '../../model/outcome.ts';
import { hasRecoveryUnderWayOrDone, type RecoveryReport } from '../../model/report.ts';
import { physicalMs } from '../../model/ts.ts';
import { formatAge, formatCount } from '../strings/format.ts';
import { refTo } from '../base/refs.ts';
import { changefeedDeliveryOf } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { Card } from './card.tsx';

export function DownstreamCard({
  frame,
  changefeed,
}: {
  frame: Frame;
  changefeed: ChangefeedRow | undefined;
}) {
  const { downstream } = frame;

  const stores = frame.stores.filter((row) => row.cluster === 'recovery').length;
  return (
    <Card
      width="wide"
      refName={refTo.changefeed(changefeed?.id ?? '')}
      name={say.aria.recovery}
      title={say.lane.recoveryTitle}
      tag={say.lane.stores(stores)}
    >
      {downstream === null && (
        <div className="chart-voice mt-2 text-[15px] leading-[19px] text-ink-3">{say.lane.notCompared}</div>
      )}
      {frame.recovery !== null && <AfterDisaster bill={frame.recovery} />}
      {downstream !== null && frame.recovery === null && (
        <>
          <DownstreamStatus downstream={downstream} delivery={changefeedDeliveryOf(frame, changefeed?.id)} />
          <div className="mt-[7px] grid w-full grid-cols-3 gap-1 text-2xs">
            <Figure name={say.lane.missing} value={downstream.missing} />
            <Figure name={say.lane.stale} value={downstream.stale} />
            <Figure name={say.lane.extra} value={downstream.extra} />
          </div>
          <div className="mt-auto w-full text-2xs text-ink-2">
            {say.lane.equal(formatCount(downstream.equal), formatCount(downstream.keys))}
          </div>
        </>
      )}
    </Card>
  );
}

/** Summarizes the downstream cluster after the upstream cluster is gone: the data lost, and the state of the recovery. */
function AfterDisaster({ bill }: { bill: RecoveryReport }) {
  const { rpoMs, lostTxns, way, rtoMs } = bill;
  const isSwitchingOver = way === 'switchover' && rtoMs === null;
  return (
    <>
      <div className="num mt-[3px] text-[18px] leading-[22px] text-ink font-semibold tracking-tight">
        {formatAge(rpoMs)}
      </div>
      <div className="text-2xs text-ink-3">{isSwitchingOver ? say.lane.behind : say.lane.newestLost}</div>
      {!isSwitchingOver && lostTxns > 0 && (
        <div className="mt-[7px] text-2xs text-ink-2">{say.lane.lostTxns(formatCount(lostTxns))}</div>
      )}
      <div className="mt-auto w-full text-2xs text-ink-2">{stateOf(bill)}</div>
    </>
  );
}

function stateOf(recovery: RecoveryReport): string {
  const { way, claimedTs, rtoMs, equal } = recovery;
  if (!hasRecoveryUnderWayOrDone(recovery)) return say.lane.notRecovered;
  if (way === 'switchover') return rtoMs === null ? say.lane.switching : say.lane.switched(formatAge(rtoMs));
  if (rtoMs === null) return say.lane.recovering;
  if (equal === false) return say.recovery.differs;
  return claimedTs === null
    ? say.lane.restored(formatAge(rtoMs))
    : say.lane.recovered(formatAge(physicalMs(claimedTs)), formatAge(rtoMs));
}

/**
 * Shows how far the downstream cluster lags. Keys may differ while changes are in flight, so they count as lost only if they still differ
 * after the changefeed has drained.
 */
function DownstreamStatus({
  downstream,
  delivery,
}: {
  downstream: DownstreamRow;
  delivery: Delivery | undefined;
}) {
  const mismatchCount = downstream.missing + downstream.stale + downstream.extra;
  const atRest =
    mismatchCount === 0 ? [say.lane.same, say.lane.drained] : [formatCount(mismatchCount), say.lane.lost];
  const lagMs = delivery?.lagMs ?? null;
  const underWay = [
    lagMs === null ? '–' : formatAge(lagMs),
    lagMs === null || delivery?.starting === true ? say.lane.lagUnknown : say.lane.behind,
  ];
  const [figure, words] = downstream.drained ? atRest : underWay;
  return (
    <>
      <div
        className={`num mt-[3px] text-[18px] leading-[22px] font-semibold tracking-tight ${downstream.drained && mismatchCount > 0 ? 'text-bad' : 'text-ink'}`}
      >
        {figure}
      </div>
      <div className="text-2xs text-ink-3">{words}</div>
    </>
  );
}

function Figure({ name, value }: { name: string; value: number }) {
  return (
    <span className="flex flex-col">
      <span className={`num text-sm font-medium ${value === 0 ? 'text-ink-3' : 'text-ink'}`}>
        {formatCount(value)}
      </span>
      <span className="text-ink-3">{name}</span>
    </span>
  );
}
