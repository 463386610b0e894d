import { useEffect, useRef, useState } from 'react';
import { fail, ok, type Result } from '../../base/result.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { formatMoment } from '../../model/time.ts';
import { lastEventOf, pointsOf, withCaption, type Anchor, type NoAnchor } from '../state/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellEvent } from '../strings/index.ts';
import { PointsField } from './points-field.tsx';
import { retell } from './retell.ts';
import { draftAt, setDraft, useDraft } from './use-draft.ts';

/** Writes a caption for the playhead's moment and the selection. */
export function NewCaption({ story }: { story: string }) {
  const page = usePage();
  const { controller, store } = page;
  const field = useRef<HTMLTextAreaElement>(null);
  const isOpening = useUi(({ opening }) => opening !== null);
  const draftKey = `${story}/new`;
  const caption = useDraft(draftKey) ?? '';
  const [toEvent, setToEvent] = useState(false);
  const { cursor, playing, selection } = useUi((state) => ({
    cursor: Math.floor(state.shownAt),
    playing: state.playing,
    selection: state.selection,
  }));
  // A choice from the list holds until something else is selected.
  const [chosen, choose] = useState<{ selection: EntityRef | null; points: EntityRef | undefined } | null>(
    null,
  );
  const points = chosen?.selection === selection ? chosen.points : pointsOf(selection);
  const anchor = useAnchor(cursor, selection, playing || isOpening);
  const submit = async () => {
    const bound = toEvent && anchor.ok ? anchor.value : null;
    const added = {
      caption: caption.trim(),
      on: bound?.on ?? { at: cursor },
      ...(points !== undefined && { points }),
    };
    const { marks } = store.getState();
    setDraft(draftKey, null);
    setToEvent(false);
    // The button is disabled now, and would drop the focus.
    field.current?.focus();
    const done = await retell(page, (telling) =>
      ok({ ...telling, beats: withCaption(telling.beats, added, bound?.at ?? cursor, marks) }),
    );
    if (done.ok) return;
    setDraft(draftKey, caption + (draftAt(draftKey) ?? ''));
    controller.toast('problem', done.error);
  };
  const choice = (event: boolean, words: string) => (
    <label className="flex items-baseline gap-2 text-xs">
      <input
        type="radio"
        name="bound"
        checked={(toEvent && anchor.ok) === event}
        onChange={() => setToEvent(event)}
        className="accent-[var(--accent)]"
      />
      {words}
    </label>
  );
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
          onChange={(event) => setDraft(draftKey, event.target.value)}
          className="field h-auto resize-y py-[6px] text-xs leading-[17px]"
        />
      </label>
      <div className="flex flex-wrap items-end gap-x-4 gap-y-2">
        <div
          role="radiogroup"
          aria-label={say.author.bind}
          className="flex min-w-0 flex-1 basis-[220px] flex-col gap-1"
        >
          {choice(false, say.author.atMoment(formatMoment(cursor)))}
          {!anchor.ok ? (
            <p className="text-2xs text-ink-2">{say.author.noAnchor[anchor.error]}</p>
          ) : (
            choice(true, say.author.atEvent(tellEvent(anchor.value.event)))
          )}
        </div>
        <PointsField points={points} onChange={(ref) => choose({ selection, points: ref })} />
        <button
          type="button"
          className="btn"
          disabled={isOpening || caption.trim() === ''}
          onClick={() => void submit()}
        >
          {say.author.addButton}
        </button>
      </div>
    </fieldset>
  );
}

/** The last event of the selection, looked up while the run rests. */
function useAnchor(cursor: number, selection: EntityRef | null, isMoving: boolean): Result<Anchor, NoAnchor> {
  const { engine, store } = usePage();
  const [anchor, setAnchor] = useState<Result<Anchor, NoAnchor>>(fail('unselected'));
  useEffect(() => {
    if (isMoving) return undefined;
    let open = true;
    void lastEventOf(engine, store.getState()).then((found) => {
      if (open) setAnchor(found);
    });
    return () => {
      open = false;
    };
  }, [engine, store, cursor, isMoving, selection]);
  return anchor;
}
