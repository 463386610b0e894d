import { useEffect, useMemo, useState } from 'react';
import type { Frame } from '../../model/frame.ts';
import { usd } from '../strings/format.ts';
import { actAlone } from '../state/act-alone.ts';
import { usePage, useUi } from '../state/context.ts';
import { followRun, otherReplication } from '../state/twin.ts';
import { say } from '../strings/index.ts';
import { relayAt } from '../subjects/relay.ts';
import type { RelayPicture as Picture } from '../subjects/relay.ts';
import { useVenue } from '../widgets/use-venue.ts';
import { DragHandle } from './drag-handle.tsx';
import { layoutRelay, RelayPicture } from './relay-picture.tsx';
import { Sized } from './subject-picture.tsx';

/** After a seek the other run must catch up before it can be compared. */
const IN_STEP_US = 1_000_000;

/** This run beside the same run with the other way of replication. The leader can be dragged to another voter, and both follow. */
export function RelayStage({ picture }: { picture: Picture }) {
  const { controller } = usePage();
  const { isPhone } = useVenue();
  const isRelayed = useUi((state) => state.scenario?.config.replication.mode !== 'leader');
  const twin = useTwin();
  const isInStep = useUi(({ shownAt }) => Math.abs((twin?.at ?? -Infinity) - shownAt) < IN_STEP_US);
  const other = useMemo(() => (twin === null || !isInStep ? null : relayAt(twin)), [twin, isInStep]);
  const words = say.pictures.relay;
  const [title, otherTitle] = isRelayed ? [words.relayed, words.direct] : [words.direct, words.relayed];
  const stores = picture.zones.flatMap((zone) => zone.stores);
  const leader = stores.find(({ role }) => role === 'leader');
  const own = (
    <Sized key="own">
      {(sheet) => {
        const boxes = layoutRelay(picture, sheet).stores;
        const box = boxes.get(leader?.id ?? 0);
        const destinations = stores.flatMap(({ id, role, health }) => {
          const to = boxes.get(id);
          if (to === undefined || health !== 'up' || (role !== 'relay' && role !== 'follower')) return [];
          const take = () =>
            void actAlone(controller, { do: 'transferLeader', region: picture.region, store: id });
          return { box: to, name: words.to(id), take };
        });
        return (
          <>
            <RelayPicture
              {...{ picture, sheet }}
              title={isPhone && other !== null ? words.against(title, usd(other.usdPerMonth)) : title}
              against={other?.usdPerMonth ?? 0}
            />
            {box !== undefined && <DragHandle {...{ box, destinations }} name={words.move} />}
          </>
        );
      }}
    </Sized>
  );
  const beside = !isPhone && (
    <Sized key="other">
      {(sheet) =>
        other === null ? (
          <p className="tool-empty chart-voice absolute inset-0 content-center">{say.waiting.twin}</p>
        ) : (
          <RelayPicture picture={other} sheet={sheet} title={otherTitle} against={picture.usdPerMonth} />
        )
      }
    </Sized>
  );
  return <div className="subject-pair">{isRelayed ? [beside, own] : [own, beside]}</div>;
}

function useTwin(): Frame | null {
  const page = usePage();
  const [frame, setFrame] = useState<Frame | null>(null);
  useEffect(() => followRun(page, otherReplication, setFrame), [page]);
  return frame;
}
