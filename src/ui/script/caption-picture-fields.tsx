import { Eye } from 'lucide-react';
import { ok } from '../../base/result.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { SimTime } from '../../model/time.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { pictureShowing } from '../../scenario/pictures/targets.ts';
import { usePage } from '../state/context.ts';
import type { Controller } from '../state/controller.ts';
import { choosePicture } from '../state/picture-in-view.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { withEditedCaption } from './authoring.ts';
import { CaptionTargetField } from './caption-target-field.tsx';
import { editStoryText } from './edit-story-text.ts';
import { PictureField } from './picture-field.tsx';

interface PreviewProps {
  /** The picture that a lesson shows for the caption; null for the scenario's own view. */
  readonly shown: CaptionPicture | null;
  /** The caption's time; null while it is not known. */
  readonly at: SimTime | null;
}

function preview(controller: Controller, { shown, at }: PreviewProps): void {
  if (at !== null) controller.pauseAt(at);
  choosePicture(controller, shown);
}

/** The fields for an existing caption's picture and target. Changing the picture also previews it. */
export function CaptionPictureFields({
  run,
  beat,
  shown,
  at,
}: PreviewProps & { run: ScenarioDoc; beat: CaptionSpec }) {
  const page = usePage();
  const edit = async (points: EntityRef | undefined, picture: CaptionPicture | undefined) => {
    const editResult = await editStoryText(page, (texts) =>
      ok(withEditedCaption(texts, beat.id, { points: points ?? '', picture: picture ?? null })),
    );
    if (!editResult.ok) page.controller.toast('problem', editResult.error);
    else if (picture !== beat.picture) preview(page.controller, { shown: picture ?? null, at });
  };
  const keptName = shown === null ? say.author.ownView : say.author.pictures[shown.show];
  return (
    <>
      <PictureField
        run={run}
        picture={beat.picture}
        keptLabel={beat.picture === undefined ? say.author.automaticAs(keptName) : say.author.automatic}
        onChange={(picture) => void edit(beat.points, picture)}
      />
      <CaptionTargetField
        points={beat.points}
        picture={shown ?? { show: 'stage' }}
        onChange={(points) => void edit(points, beat.picture && pictureShowing(points, beat.picture, run))}
      />
    </>
  );
}

/** A button that goes to a caption's time, and shows its picture. */
export function PreviewButton({ number, ...props }: PreviewProps & { number: number }) {
  const { controller } = usePage();
  return (
    <Button
      look="ghost"
      className="self-start px-[6px] text-2xs"
      aria-label={say.author.showCaption(number)}
      disabled={props.at === null}
      onClick={() => preview(controller, props)}
    >
      <Eye size={14} aria-hidden="true" />
      {say.author.show}
    </Button>
  );
}
