import type { ReactNode } from 'react';
import type { Frame, ProcessRow, PdRow, StoreRow } from '../../model/frame.ts';
import type { ZoneId } from '../../model/ids.ts';
import { withDisplayNames } from '../../model/log.ts';
import { formatDuration } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { ActionsMenu } from '../actions/actions-menu.tsx';
import { zoneCutFault } from '../base/cut-zones.ts';
import { changefeedLagUs } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { pdNowMs } from '../base/timestamps.ts';
import { zoneName, zoneNameIn } from '../base/zone-name.ts';
import { useUiFields } from '../state/context.ts';
import { linkFaultText } from '../state/describe.ts';
import {
  bytesPerS,
  formatCount,
  usd,
  seconds,
  shortTs,
  formatClockOffset,
  sentenceCase,
} from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { CaptureCard } from './capture-card.tsx';
import { Card } from './card.tsx';
import { DownstreamCard } from './downstream-card.tsx';
import { TargetCard } from './target-card.tsx';

/** The dock's Servers tool: a row of server cards for each zone, then the changefeeds' targets, then the links between zones. */
export function ServersTool() {
  const { shown: frame, shownAt: at } = useUiFields('shown', 'shownAt');
  if (frame === null) return null;
  const nowMs = pdNowMs(frame, at);
  const targets = new Set(frame.targets.map(({ process }) => process));
  const activeChangefeeds = frame.changefeeds.filter(
    ({ id, copiesBack }) => copiesBack !== true && !frame.targets.some(({ changefeed }) => changefeed === id),
  );
  const slowestChangefeed = activeChangefeeds.toSorted(
    (a, b) => (changefeedLagUs(frame, b.id) ?? -1) - (changefeedLagUs(frame, a.id) ?? -1),
  )[0];
  const hasSecond = frame.stores.some(({ cluster }) => cluster === 'recovery');
  const links = frame.links.filter(
    ({ from, to }) =>
      from < to || (from > to && !frame.links.some((back) => back.from === to && back.to === from)),
  );
  return (
    <ActionsMenu>
      <div className="h-full overflow-y-auto px-[14px]" data-view="servers">
        {frame.azs.map((zone) => {
          const servers = frame.processes.filter(({ az, id }) => az === zone.id && !targets.has(id));
          return (
            servers.length > 0 && (
              <CardRow
                key={zone.id}
                name={
                  zoneCutFault(frame.faults, zone.id) !== undefined
                    ? say.lane.zoneCut(zoneName(zone))
                    : zoneName(zone)
                }
              >
                {servers.map((server) => (
                  <ServerCard key={server.id} frame={frame} server={server} nowMs={nowMs} />
                ))}
              </CardRow>
            )
          );
        })}
        {(hasSecond || targets.size > 0) && (
          <CardRow name={say.lane.elsewhere}>
            {hasSecond && <DownstreamCard frame={frame} changefeed={slowestChangefeed} />}
            {frame.targets.map((row) => (
              <TargetCard key={row.changefeed} frame={frame} row={row} nowMs={nowMs} />
            ))}
          </CardRow>
        )}
        {links.length > 0 && (
          <CardRow name={say.lane.links}>
            {links.map(({ from, to }) => (
              <LinkCard key={`${from}/${to}`} frame={frame} zones={from < to ? [from, to] : [to, from]} />
            ))}
          </CardRow>
        )}
      </div>
    </ActionsMenu>
  );
}

function CardRow({ name, children }: { name: string; children: ReactNode }) {
  return (
    <section aria-label={name} className="flex gap-x-2 gap-y-1 pt-[4px] last:pb-[4px] max-tablet-sm:flex-col">
      <h3 className="shrink-0 pt-px text-xs font-semibold break-words tablet-sm:w-[64px]">{name}</h3>
      <div className="flex min-w-0 flex-1 flex-wrap gap-[4px]">{children}</div>
    </section>
  );
}

function ServerCard({ frame, server, nowMs }: { frame: Frame; server: ProcessRow; nowMs: number }) {
  const store = frame.stores.find(({ process }) => process === server.id);
  if (store !== undefined) return <StoreCard row={store} server={server} />;
  const capture = frame.captures.find(({ process }) => process === server.id);
  if (capture !== undefined) return <CaptureCard row={capture} nowMs={nowMs} />;
  if (server.kind === 'pd') return <PdCard frame={frame} server={server} />;
  if (server.kind === 'etcd') return <EtcdCard frame={frame} server={server} />;
  return (
    <Card width="rest" refName={refTo.process(server.id)} title={server.id} health={server.health}>
      {frame.workloads
        .filter(({ process }) => process === server.id)
        .map(({ id, acked, total, inFlight }) => (
          <span key={id}>
            {total > 0
              ? say.map.acked(formatCount(acked), formatCount(total))
              : say.map.ackedEndless(formatCount(acked))}{' '}
            · {say.map.pending(inFlight)}
          </span>
        ))}
    </Card>
  );
}

/** A card for the link between two zones, with the traffic of both directions and its monthly cost. */
function LinkCard({ frame, zones: [a, b] }: { frame: Frame; zones: readonly [ZoneId, ZoneId] }) {
  const rows = frame.links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const sum = (field: 'bytesPerS' | 'messagesPerS' | 'usdPerMonth') =>
    rows.reduce((all, row) => all + row[field], 0);
  const problem = [...new Set(rows.map(linkFaultText))].filter((words) => words !== '').join(', ');
  const [aName, bName] = [zoneNameIn(frame, a), zoneNameIn(frame, b)];
  const carries = say.map.linkCarries(bytesPerS(sum('bytesPerS')), formatCount(sum('messagesPerS')));
  return (
    <Card
      refName={refTo.link(a, b)}
      title={say.map.link(aName, bName)}
      name={say.aria.link(aName, bName, problem === '' ? carries : problem)}
      tag={<b className="font-semibold text-accent">{problem}</b>}
    >
      <span>{carries}</span>
      <span>{say.map.linkBill(usd(sum('usdPerMonth')))}</span>
    </Card>
  );
}

function PdCard({ frame, server: { id, health } }: { frame: Frame; server: ProcessRow }) {
  const row = frame.pd.find((pd) => pd.process === id);
  if (row === undefined) return null;
  const [operator] = row.operators;
  const members = frame.pd.filter(({ cluster }) => cluster === row.cluster);
  const isFollower = members.length > 1 && !row.leader && health !== 'down';
  const holdsEtcd = frame.etcd?.process === id;
  return (
    <Card refName={refTo.process(id)} title={members.length > 1 ? id : say.lane.pdTitle} health={health}>
      {isFollower ? (
        <Follower frame={frame} members={members} />
      ) : (
        <>
          <span>
            {say.lane.tso} <span className="num">{shortTs(row.tso)}</span>
          </span>
          <span>
            {operator === undefined ? say.lane.savedTo(seconds(row.savedMs * 1_000)) : tell(operator)}
          </span>
        </>
      )}
      {holdsEtcd && <EtcdLines frame={frame} />}
    </Card>
  );
}

/** The status of a PD member that does not lead, and so grants no timestamps: the leader that it follows, or why there is none. */
function Follower({ frame, members }: { frame: Frame; members: readonly PdRow[] }) {
  const leader = members.find((row) => row.leader)?.process;
  const upCount = members.filter(({ process }) =>
    frame.processes.some(({ id, health }) => id === process && health === 'up'),
  ).length;
  const hasMajority = frame.etcd?.insidePd !== true || upCount * 2 > members.length;
  return (
    <div>
      {leader === undefined ? (
        <span className="text-warn">{hasMajority ? say.lane.noPdLeader : say.lane.noPdMajority}</span>
      ) : (
        say.lane.follows(leader)
      )}
    </div>
  );
}

/** A store's card shows its clock offset only from this size on, since every clock is slightly off. */
const CLOCK_SAID_US = 5_000;

/** A card with a store's queue lengths, fsync latency and clock. */
function StoreCard({ row, server }: { row: StoreRow; server: ProcessRow }) {
  const name = say.map.storeName(row.id);
  const facts = [
    row.fsyncUs === null ? '' : say.map.fsync(formatDuration(row.fsyncUs)),
    Math.abs(server.clockOffsetUs) < CLOCK_SAID_US
      ? ''
      : say.map.clock(formatClockOffset(server.clockOffsetUs)),
  ];
  return (
    <Card
      width="narrow"
      refName={refTo.store(row.id)}
      title={sentenceCase(name)}
      health={row.health}
      tag={
        row.service === 'Up' ? (
          say.map.led(row.leaders, row.peers)
        ) : (
          <b className="font-semibold text-accent">{row.service}</b>
        )
      }
    >
      <span>{say.cards.queues(row.raftLogQueue, row.applyQueue, row.cdcQueue)}</span>
      <span>{facts.filter((fact) => fact !== '').join(' · ')}</span>
      <span>
        {row.clockTs === TS_ZERO ? (
          say.map.noTs
        ) : (
          <>
            ts <span className="num">{shortTs(row.clockTs)}</span>
          </>
        )}
      </span>
    </Card>
  );
}

function EtcdCard({ frame, server: { id, health } }: { frame: Frame; server: ProcessRow }) {
  return (
    <Card refName={refTo.process(id)} title={say.lane.etcdTitle} health={health}>
      <EtcdLines frame={frame} />
    </Card>
  );
}

/** Shows which capture is the TiCDC owner, and the time left on its lease. If etcd runs inside PD, these lines are on PD's card. */
function EtcdLines({ frame: { etcd } }: { frame: Frame }) {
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
        {say.lane.owner} {withDisplayNames(etcd.ownerProcess)}
      </span>
      <span>{say.lane.lease(formatDuration(etcd.ownerLeaseLeftUs))}</span>
    </>
  );
}
