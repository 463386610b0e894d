import { Suspense } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isScenePicture } from '../../scenario/pictures/catalog.ts';
import { RaftBasicsSceneView } from '../scene/basics-scene-view.tsx';
import { lazyComponent } from '../widgets/lazy-with-prefetch.ts';
import { RuleComparison } from './rule-comparison.tsx';
import './pictures.css';

const FlowPicture = lazyComponent(
  async () => (await import('../messages/flow/flow-picture.tsx')).FlowPicture,
);

const TimelinePicture = lazyComponent(async () => (await import('./timeline-picture.tsx')).TimelinePicture);

interface Props {
  readonly run: ScenarioDoc;
  /** The picture on screen. Nothing is drawn for one that the cluster diagram lays out. */
  readonly picture: CaptionPicture | null;
  readonly points?: EntityRef | undefined;
  /** The picture with a `rule` that is on screen or comes next, and its time. Its runs are computed while the user is still reading. */
  readonly ahead: { readonly picture: CaptionPicture; readonly at: SimTime } | null;
}

/** Draws a picture that replaces the whole cluster diagram. */
export function StandalonePicture({ run, picture, points, ahead }: Props) {
  const rule = ahead?.picture.rule;
  const sceneEnd =
    ahead !== null && rule !== undefined && isScenePicture(ahead.picture) ? { rule, at: ahead.at } : null;
  return (
    <>
      {rule !== undefined && sceneEnd === null && (
        <RuleComparison key={rule} rule={rule} run={run} isShown={picture?.show === 'rule'} />
      )}
      {picture !== null && isScenePicture(picture) && (
        <div className="story-body">
          <RaftBasicsSceneView run={run} picture={picture} withoutRule={sceneEnd} />
        </div>
      )}
      <Suspense fallback={<span hidden data-screen-loading="" />}>
        {picture?.show === 'messages' && <FlowPicture />}
        {picture?.show === 'tracks' && <TimelinePicture picture={picture} points={points} />}
      </Suspense>
    </>
  );
}
