import { useMemo } from 'react';
import { usd } from '../strings/format.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { replicationRoutePictureAt } from '../subjects/replication-route.ts';
import type { ReplicationRoutePicture as Picture } from '../subjects/replication-route.ts';
import { useDisplayMode } from '../widgets/use-display-mode.ts';
import { DragHandle } from './drag-handle.tsx';
import { layoutReplicationRoutes, ReplicationRouteDiagram } from './replication-route-diagram.tsx';
import { SizedContainer } from './story-diagram.tsx';
import type { Frame } from '../../model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { RibbonStyle } from '../../model/picture.ts';
import { ReplicationRouteDetails } from './replication-route-details.tsx';
import type { DesignComparison } from '../subjects/design-comparison.ts';

/**
 * Shows this run and, except on a phone, the same run with the other replication mode beside it. The leader can be dragged to another
 * voter, which affects both runs.
 */
export function ReplicationRouteComparison({
  picture: alone,
  compared,
}: {
  picture: Picture;
  compared: DesignComparison | null;
}) {
  const { controller } = usePage();
  const { isPhone } = useDisplayMode();
  const isRelayed = useUi((state) => state.scenario?.config.replication.mode !== 'leader');
  // Draw both runs at the same simulated time, or the traffic saved would depend on how fast this machine computes each.
  const [picture, other] = useMemo(() => {
    const baseline = compared?.baseline ?? null;
    return compared === null || baseline === null
      ? [alone, null]
      : [
          replicationRoutePictureAt(compared.own.frame, alone.region),
          replicationRoutePictureAt(baseline.frame, alone.region),
        ];
  }, [compared, alone]);
  const words = say.pictures.relay;
  const [title, otherTitle] = isRelayed ? [words.relayed, words.direct] : [words.direct, words.relayed];
  const stores = picture.zones.flatMap((zone) => zone.stores);
  const leader = stores.find(({ role }) => role === 'leader');
  const hasBill = [compared?.own, compared?.baseline].every((run) => !run || isBillCurrent(run.frame));
  const otherUsdPerMonth = hasBill ? (other?.usdPerMonth ?? null) : null;
  const ownPane = (
    <SizedContainer key="own">
      {(area) => {
        const boxes = layoutReplicationRoutes(picture, area).stores;
        const box = boxes.get(leader?.id ?? 0);
        const destinations = stores.flatMap(({ id, role, health }) => {
          const to = boxes.get(id);
          if (to === undefined || health !== 'up' || (role !== 'relay' && role !== 'follower')) return [];
          const moveLeaderHere = () =>
            void applyClickedAction(controller, { do: 'transferLeader', region: picture.region, store: id });
          return { box: to, name: words.to(id), take: moveLeaderHere };
        });
        return (
          <>
            <ReplicationRouteDiagram
              picture={picture}
              area={area}
              hasBill={hasBill}
              against={otherUsdPerMonth}
              title={
                isPhone && otherUsdPerMonth !== null ? words.against(title, usd(otherUsdPerMonth)) : title
              }
            />
            {box !== undefined && <DragHandle box={box} destinations={destinations} name={words.move} />}
          </>
        );
      }}
    </SizedContainer>
  );
  const otherPane = !isPhone && (
    <SizedContainer key="other">
      {(area) =>
        other === null ? (
          <p className="tool-empty tool-empty-overlay chart-voice">{say.waiting.twin}</p>
        ) : (
          <ReplicationRouteDiagram
            picture={other}
            area={area}
            title={otherTitle}
            hasBill={hasBill}
            against={picture.usdPerMonth}
          />
        )
      }
    </SizedContainer>
  );
  return <div className="subject-pair">{isRelayed ? [otherPane, ownPane] : [ownPane, otherPane]}</div>;
}

/**
 * True if the traffic cost reflects the current routes. It is measured over the last second with answered writes, so just after an outage
 * it is outdated.
 */
function isBillCurrent({ at, outcome }: Frame): boolean {
  return outcome.service.gaps.every(({ untilMs }) => untilMs !== null && untilMs * US_PER_MS < at - US_PER_S);
}

/** The replication picture in a lesson, which counts log copies instead of dollars. A narrow page stacks the two runs. */
export function LessonReplicationRoutes({
  picture,
  frame,
  baseline,
  ribbons,
}: {
  picture: Picture;
  frame: Frame;
  baseline: Frame | undefined;
  ribbons: RibbonStyle;
}) {
  const words = say.pictures.relay;
  if (ribbons === 'zones' || ribbons === 'messages')
    return (
      <SizedContainer>
        {(area) => <ReplicationRouteDetails picture={picture} frame={frame} area={area} detail={ribbons} />}
      </SizedContainer>
    );
  const half = (halfPicture: Picture | undefined, title: string) => (
    <SizedContainer>
      {(area) =>
        halfPicture && (
          <ReplicationRouteDiagram picture={halfPicture} area={area} title={title} hasBill={false} />
        )
      }
    </SizedContainer>
  );
  return (
    <div className="subject-pair subject-pair-stacking">
      {ribbons !== 'own' &&
        half(baseline && replicationRoutePictureAt(baseline, picture.region), words.direct)}
      {ribbons !== 'direct' && half(picture, ribbons === 'own' ? '' : words.relayed)}
    </div>
  );
}
