import { useRef, useState } from 'react';
import { ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { captionTargetOf, insertCaption } from './authoring.ts';
import { usePage, useUi, useUiFields } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { CaptionTargetField } from './caption-target-field.tsx';
import { editStoryText } from './edit-story-text.ts';
import type { CaptionTriggerOptions, CaptionTriggerOption } from './use-caption-triggers.ts';
import { getDraftText, setDraftText, useDraftText } from './use-draft.ts';

/** The form that adds a caption at the playhead's moment, pointing at the selection by default. */
export function NewCaption({ bindings }: { bindings: CaptionTriggerOptions }) {
  const page = usePage();
  const { controller, store } = page;
  const field = useRef<HTMLTextAreaElement>(null);
  const isOpening = useUi(({ shown }) => shown === null);
  const draftKey = useUi(({ history }) => `${history?.id}/new`);
  const caption = useDraftText(draftKey) ?? '';
  const { moment, events, whyNot } = bindings;
  const [picked, pick] = useState<CaptionTriggerOption['on'] | null>(null);
  const chosenTrigger = events.find(({ on }) => isDeepEqual(on, picked)) ?? moment;
  const { playing, selection } = useUiFields('playing', 'selection');
  // The caption's target as chosen from the menu. The choice holds until the selection changes.
  const [chosen, choose] = useState<{ selection: EntityRef | null; points: EntityRef | undefined } | null>(
    null,
  );
  const points = chosen?.selection === selection ? chosen.points : captionTargetOf(selection);
  const submit = async () => {
    const newCaption = {
      caption: caption.trim(),
      on: chosenTrigger.on,
      ...(points !== undefined && { points }),
    };
    const { marks } = store.getState();
    setDraftText(draftKey, null);
    pick(null);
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
        <CaptionTargetField points={points} onChange={(ref) => choose({ selection, points: ref })} />
        <Button disabled={isOpening || caption.trim() === ''} onClick={() => void submit()}>
          {say.author.addButton}
        </Button>
      </div>
    </fieldset>
  );
}
