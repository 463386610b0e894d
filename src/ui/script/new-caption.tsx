import { useRef, useState } from 'react';
import { ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { insertCaption } from './authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { CaptionTargetField } from './caption-target-field.tsx';
import { editStoryText } from './edit-story-text.ts';
import { PictureField } from './picture-field.tsx';
import { PictureWarning } from './picture-warning.tsx';
import { useNewCaptionPicture } from './use-new-caption-picture.ts';
import type { CaptionTriggerOptions, CaptionTriggerOption } from './use-caption-triggers.ts';
import { getDraftText, setDraftText, useDraftText } from './use-draft.ts';

/** The form that adds a caption at the playhead's moment, with the picture in view, and pointing at the selection by default. */
export function NewCaption({ run, bindings }: { run: ScenarioDoc; bindings: CaptionTriggerOptions }) {
  const page = usePage();
  const { controller, store } = page;
  const field = useRef<HTMLTextAreaElement>(null);
  const isOpening = useUi(({ shown }) => shown === null);
  const draftKey = useUi(({ history }) => `${history?.id}/new`);
  const caption = useDraftText(draftKey) ?? '';
  const { moment, events, whyNot } = bindings;
  const [picked, pick] = useState<CaptionTriggerOption['on'] | null>(null);
  const chosenTrigger = events.find(({ on }) => isDeepEqual(on, picked)) ?? moment;
  const playing = useUi((state) => state.playing);
  const { picture, points, setPicture, setTarget, resetTarget } = useNewCaptionPicture(run);
  const newCaption = {
    caption: caption.trim(),
    on: chosenTrigger.on,
    ...(points !== undefined && { points }),
    picture,
  };
  const submit = async () => {
    const { marks } = store.getState();
    setDraftText(draftKey, null);
    pick(null);
    resetTarget();
    // Focus the text field, since the Add button is now disabled and would lose the focus.
    field.current?.focus();
    const editResult = await editStoryText(page, (texts) =>
      ok({ ...texts, beats: insertCaption(texts.beats, newCaption, chosenTrigger.at, marks) }),
    );
    if (editResult.ok) return;
    setDraftText(draftKey, caption + (getDraftText(draftKey) ?? ''));
    controller.toast('problem', editResult.error);
  };
  return (
    <fieldset className="mt-2 flex flex-col gap-2 rounded-xl border border-line bg-sea p-3">
      <legend className="sr-only">{say.author.add}</legend>
      <label className="flex flex-col gap-1 text-2xs text-ink-2">
        {say.author.newCaption}
        <textarea
          ref={field}
          value={caption}
          rows={2}
          placeholder={say.author.hint}
          onFocus={() => {
            if (playing) controller.pause();
          }}
          onChange={(event) => setDraftText(draftKey, event.target.value)}
          className="field h-auto resize-y py-[6px] text-xs leading-[17px]"
        />
      </label>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1">
        <PictureField run={run} picture={picture} onChange={setPicture} />
        <CaptionTargetField points={points} picture={picture} onChange={setTarget} />
        <PictureWarning run={run} caption={newCaption} shown={picture} at={moment.at} />
      </div>
      <div className="flex flex-wrap items-end gap-x-4 gap-y-2">
        <div
          role="radiogroup"
          aria-label={say.author.bind}
          className="flex min-w-0 flex-1 basis-[220px] flex-col"
        >
          {[moment, ...events].map((offer, place) => (
            <label
              key={place === 0 ? '' : JSON.stringify(offer.on)}
              className="flex min-h-6 items-baseline gap-2 text-xs"
            >
              <input
                type="radio"
                name="bound"
                checked={offer === chosenTrigger}
                onChange={() => pick(offer.on)}
                className="accent-[var(--accent)]"
              />
              {offer.words}
            </label>
          ))}
          {whyNot !== null && <p className="text-2xs text-ink-2">{say.author.noAnchor[whyNot]}</p>}
        </div>
        <Button disabled={isOpening || caption.trim() === ''} onClick={() => void submit()}>
          {say.author.addButton}
        </Button>
      </div>
    </fieldset>
  );
}
