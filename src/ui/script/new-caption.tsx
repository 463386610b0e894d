import { useEffect, useRef, useState } from 'react';
import { formatMoment, type SimTime } from '../../model/time.ts';
import type { Beat } from '../../scenario/document/document.ts';
import { lastEventOf, pointsOf, type Anchor } from '../state/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellEvent } from '../strings/index.ts';
import { PointsField } from './points-field.tsx';

/** Writes a caption for the playhead's moment and the selection. */
export function NewCaption({ add }: { add: (added: Omit<Beat, 'id'>, at: SimTime) => void }) {
  const { controller, engine, store } = usePage();
  const field = useRef<HTMLTextAreaElement>(null);
  const isOpening = useUi(({ opening }) => opening !== null);
  const [caption, setCaption] = useState('');
  const [toEvent, setToEvent] = useState(false);
  const [anchor, setAnchor] = useState<Anchor | null>(null);
  const { cursor, playing, selection } = useUi((state) => ({
    cursor: Math.floor(state.shownAt),
    playing: state.playing,
    selection: state.selection,
  }));
  const [declined, decline] = useState<string | null>(null);
  const points = selection === declined ? undefined : pointsOf(selection);
  useEffect(() => {
    if (playing || isOpening) return undefined;
    let open = true;
    void lastEventOf(engine, store.getState()).then((found) => {
      if (open) setAnchor(found);
    });
    return () => {
      open = false;
    };
  }, [engine, store, cursor, playing, isOpening, selection]);
  const submit = () => {
    if (caption.trim() === '') return;
    const bound = toEvent ? anchor : null;
    add(
      { caption: caption.trim(), on: bound?.on ?? { at: cursor }, ...(points !== undefined && { points }) },
      bound?.at ?? cursor,
    );
    setCaption('');
    setToEvent(false);
    // The button is disabled now, and would drop the focus.
    field.current?.focus();
  };
  const choice = (event: boolean, words: string) => (
    <label className="flex items-baseline gap-2 text-xs">
      <input
        type="radio"
        name="bound"
        checked={(toEvent && anchor !== null) === event}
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
          onChange={(event) => setCaption(event.target.value)}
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
          {anchor === null ? (
            <p className="text-2xs text-ink-2">{say.author.selectFirst}</p>
          ) : (
            choice(true, say.author.atEvent(tellEvent(anchor.event)))
          )}
        </div>
        <PointsField points={points} onChange={(ref) => decline(ref === undefined ? selection : null)} />
        <button type="button" className="btn" disabled={isOpening || caption.trim() === ''} onClick={submit}>
          {say.author.addButton}
        </button>
      </div>
    </fieldset>
  );
}
