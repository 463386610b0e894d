import { useMemo } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { ConcealableDetail } from '../../scenario/library/staging.ts';
import { pictureDataAt } from '../subjects/picture.ts';
import { withoutThroughput } from '../subjects/spans.ts';
import { CaptureHandles } from './capture-handles.tsx';
import { DdlGateStage } from './gate-stage.tsx';
import { HistoriesPicture } from './histories-picture.tsx';
import { CaptureList, RegionList } from './lists.tsx';
import { LessonRelayPicture, RelayStage } from './relay-stage.tsx';
import { layoutSink, SinkPicture } from './sink-picture.tsx';
import { SpansStage } from './spans-stage.tsx';
import { SizedContainer, SubjectPicture } from './subject-picture.tsx';
import { ReceiptView } from '../causes/receipt-mark.tsx';
import { bankReceiptAt } from '../causes/receipt.ts';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { currentComparison } from '../state/baseline.ts';

/** The picture that a story has chosen for its topic, such as clocks, accounts or spans, with its click and drag targets. */
export function StageSubject({
  subject,
  changefeed,
  frame,
  layout,
  state,
  staging: { ribbons, lists, conceals = [] },
}: StageRowProps) {
  const records = state.subjectRecords;
  const picture = useMemo(
    () => pictureDataAt(subject, frame, records, changefeed),
    [subject, frame, records, changefeed],
  );
  const receipt = useMemo(
    () => (subject.is === 'accounts' && subject.isDownstream !== true ? bankReceiptAt(frame, records) : null),
    [subject, frame, records],
  );
  const compared = currentComparison(state);
  if (picture.is === 'relay')
    return ribbons === undefined ? (
      <RelayStage picture={picture} compared={compared} />
    ) : (
      <LessonRelayPicture
        picture={picture}
        frame={frame}
        baseline={compared?.baseline?.frame}
        ribbons={ribbons}
      />
    );
  return (
    <>
      {receipt !== null && <ReceiptView receipt={receipt} />}
      {lists === 'regions' && picture.is !== 'log' && (
        <RegionList frame={frame} followed={picture.is === 'clocks' ? picture.key : null} />
      )}
      {lists === 'captures' && <CaptureList frame={frame} />}
      {picture.is === 'histories' ? (
        <SizedContainer>
          {(sheet) => <HistoriesPicture picture={picture} sheet={sheet} left={layout.header.x} />}
        </SizedContainer>
      ) : (
        <WithHandles picture={picture} frame={frame} conceals={conceals} />
      )}
    </>
  );
}

function WithHandles({
  picture,
  frame,
  conceals,
}: {
  picture: ReturnType<typeof pictureDataAt>;
  frame: Frame;
  conceals: readonly ConcealableDetail[];
}) {
  switch (picture.is) {
    case 'spans':
      return (
        <SpansStage
          picture={conceals.includes('throughput') ? withoutThroughput(picture) : picture}
          frame={frame}
        />
      );
    case 'gate':
      return <DdlGateStage picture={picture} frame={frame} />;
    case 'sink':
      if (conceals.includes('captures')) return <SubjectPicture picture={{ ...picture, senders: [] }} />;
      return (
        <SizedContainer>
          {(sheet) => {
            const { sender } = layoutSink(picture, sheet);
            const mendOf = (index: number) => ({
              ...sender(index),
              x: sender(index).x + sender(index).w - 5.6 * sheet.em,
            });
            return (
              <>
                <SinkPicture picture={picture} sheet={sheet} />
                <CaptureHandles frame={frame} boxOf={sender} mendOf={mendOf} />
              </>
            );
          }}
        </SizedContainer>
      );
    default:
      return <SubjectPicture picture={picture} />;
  }
}
