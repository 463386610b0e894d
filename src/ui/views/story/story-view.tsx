import { lazy, Suspense, useMemo, useRef } from 'react';
import { piecesOf } from '../../story/marked.ts';
import type { Piece } from '../../story/marked.ts';
import { useUi } from '../../state/context.ts';
import { presentFor, subjectFor } from '../../subject/for-story.ts';
import { say, tellStory } from '../../strings/index.ts';
import { ActionsMenu } from '../actions/actions-menu.tsx';
import { late } from '../late.ts';
import { useSize } from '../widgets/layer.tsx';
import { StoryChart } from './story-chart.tsx';
import { StoryFoot } from './story-foot.tsx';
import { StoryMap } from './story-map.tsx';
import { useStage } from './use-stage.ts';
import { useTelling } from './use-telling.ts';
import './story.css';

const SubjectPicture = late(async () => (await import('../subject/subject-picture.tsx')).SubjectPicture);
const PresentPicture = late(async () => (await import('../subject/present-picture.tsx')).PresentPicture);
const DetailsDrawer = late(async () => (await import('./details-drawer.tsx')).DetailsDrawer);

const StreamsBoard = lazy(async () => ({
  default: (await import('../streams/streams-board.tsx')).StreamsBoard,
}));

/** One sentence, the map and one chart: what happens, for a first visit, a talk and a phone. */
export function StoryView() {
  const { frame, account, doc, loading, records, at, drawerOpen } = useUi((state) => ({
    frame: state.shown,
    account: state.account,
    doc: state.doc,
    loading: state.phase === 'loading',
    records: state.subject,
    at: state.shownAt,
    drawerOpen: state.drawerOpen,
  }));
  const subject = useMemo(() => (doc === null ? null : subjectFor(doc)), [doc]);
  const present = useMemo(() => (doc === null ? null : presentFor(doc)), [doc]);
  const { captions } = useTelling();
  const { onStage, isStill } = useStage();
  const current = captions.at(-1) ?? null;
  const pieces = piecesOf(current?.words ?? '');
  const lit = new Set([...(current?.lit ?? []), ...pieces.flatMap(({ refs }) => refs)]);
  return (
    <main
      className="story"
      data-view="story"
      data-stage={onStage || undefined}
      data-still={isStill || undefined}
      aria-label={say.story.view}
    >
      <p
        className="story-caption chart-voice"
        data-caption=""
        data-length={lengthOf(pieces)}
        aria-live="polite"
      >
        <span>
          {loading
            ? say.app.loading
            : pieces.map(({ words, marked }, index) =>
                marked ? <mark key={`${index}/${words}`}>{words}</mark> : words,
              )}
        </span>
      </p>
      {doc?.cluster.streaming !== undefined ? (
        <Suspense fallback={<div className="flex-1" />}>
          <StreamsBoard />
        </Suspense>
      ) : (
        <>
          <ActionsMenu>
            <MapArea isStrip={subject !== null || present !== null} lit={lit} />
          </ActionsMenu>
          {subject !== null && (
            <div className="subject-frame story-subject">
              <Suspense fallback={null}>
                <SubjectPicture subject={subject} records={records} at={at} />
              </Suspense>
            </div>
          )}
          {present !== null && frame !== null && (
            <div className="subject-frame story-subject">
              <Suspense fallback={null}>
                <PresentPicture subject={present} frame={frame} />
              </Suspense>
            </div>
          )}
          <StoryChart account={account} />
        </>
      )}
      <StoryFoot captions={captions} />
      <Suspense fallback={null}>{drawerOpen && <DetailsDrawer />}</Suspense>
    </main>
  );
}

function MapArea({ isStrip, lit }: { isStrip: boolean; lit: ReadonlySet<string> }) {
  const area = useRef<HTMLElement>(null);
  const size = useSize(area);
  const { frame, doc } = useUi((state) => ({ frame: state.shown, doc: state.doc }));
  return (
    <section
      ref={area}
      className="story-map"
      data-strip={isStrip ? '' : undefined}
      aria-label={say.story.map(tellStory(doc?.id, doc?.title ?? ''))}
    >
      {frame !== null && doc !== null && size.w > 0 && (
        <StoryMap frame={frame} size={size} lit={lit} doc={doc} />
      )}
    </section>
  );
}

/** Long sentences are set smaller, so that they keep their place. */
function lengthOf(pieces: readonly Piece[]): 'short' | 'middling' | 'long' | 'longest' {
  const text = pieces.map(({ words }) => words).join('');
  // A Chinese character is as wide as two letters.
  const length = text.length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0);
  return length > 200 ? 'longest' : length > 110 ? 'long' : length > 76 ? 'middling' : 'short';
}
