import type { ReactNode } from 'react';
import type { Frame, ProcessRow } from '../../model/frame.ts';
import { ActionsMenu } from '../actions/actions-menu.tsx';
import { zoneCutFault } from '../base/cut-zones.ts';
import { changefeedLagUs } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { pdNowMs } from '../base/timestamps.ts';
import { zoneName } from '../base/zone-name.ts';
import { useUiFields } from '../state/context.ts';
import { formatCount } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { CaptureCard } from './capture-card.tsx';
import { Card } from './card.tsx';
import { DownstreamCard } from './downstream-card.tsx';
import { EtcdCard } from './etcd-card.tsx';
import { LinkCard } from './link-card.tsx';
import { PdCard } from './pd-card.tsx';
import { StoreCard } from './store-card.tsx';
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
      <h3 className="shrink-0 pt-px text-xs font-semibold break-words tablet-sm:w-[80px]">{name}</h3>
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
