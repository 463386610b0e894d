import { ChevronDown } from 'lucide-react';
import { memo, Suspense, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import type { RegionRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { refTo, regionOf } from '../base/refs.ts';
import type { Point } from '../base/geometry.ts';
import { usePage } from '../state/context.ts';
import { takeVerb } from './take-verb.ts';
import { isDisabled, VERBS } from '../narration/verbs.ts';
import type { Verb, VerbId } from '../narration/verbs.ts';
import { say } from '../strings/index.ts';
import { late } from '../widgets/late.ts';

const ActionsList = late(async () => (await import('./actions-list.tsx')).ActionsList);

/** Each verb in a few strokes: a cell, and in magenta what happens to it. */
const ICONS: Readonly<Record<VerbId, ReactNode>> = {
  split: (
    <>
      <path d="M8 4H2v10h6M16 4h6v10h-6" />
      <path d="M12 1v16" data-accent="" />
    </>
  ),
  merge: (
    <>
      <rect x="2" y="3" width="20" height="12" rx="2" />
      <path d="m7 6 3 3-3 3m10-6-3 3 3 3" data-accent="" />
    </>
  ),
  move: (
    <>
      <rect x="2" y="2" width="12" height="5" rx="1.5" />
      <rect x="2" y="11" width="12" height="5" rx="1.5" fill="currentColor" />
      <path d="M20 2v13m-3-3 3 3 3-3" data-accent="" />
    </>
  ),
  kill: (
    <>
      <rect x="2" y="3" width="20" height="12" rx="6" />
      <path d="m9.5 6.5 5 5m0-5-5 5" data-accent="" />
    </>
  ),
  cut: (
    <>
      <path d="M2 3h20M2 15h20" />
      <path d="M1 9h5m3.5 0h5M18 9h5" data-accent="" />
    </>
  ),
};

/** Split, Merge, Move leader and Kill capture, always in their places, and a menu with everything else. */
export function Verbs({
  verbs,
  chosen,
  onPreview,
}: {
  verbs: readonly Verb[];
  chosen: RegionRow | undefined;
  onPreview: (verb: VerbId | null) => void;
}) {
  const { controller, store } = usePage();
  // Each click sees what the one before it has done.
  const clicks = useRef(Promise.resolve());
  const take = ({ id }: Verb) => {
    onPreview(null);
    clicks.current = clicks.current.then(() => takeVerb(controller, id));
  };
  const { selection } = store.getState();
  const leader =
    chosen === undefined
      ? null
      : refTo.peer(chosen.id, chosen.leader === 0 ? (chosen.stores[0] ?? 0) : chosen.leader);
  const isGone = regionOf(selection) !== null && regionOf(selection) !== chosen?.id;
  const target = isGone || verbs.length === 0 ? leader : (selection ?? leader);
  return (
    <fieldset className="story-verbs" aria-label={say.story.verbs.title}>
      {verbs.length === 0 &&
        VERBS.map((id) => (
          <button key={id} type="button" className="story-verb" aria-disabled="true">
            <b>{say.story.verbs.names[id]}</b>
          </button>
        ))}
      {verbs.map((verb) => (
        <button
          key={verb.id}
          type="button"
          className="story-verb"
          data-verb={verb.id}
          data-action={JSON.stringify(verb.action)}
          aria-disabled={isDisabled(verb)}
          title={verb.action === null ? verb.why : undefined}
          onClick={() => take(verb)}
          onPointerEnter={({ pointerType }) => onPreview(pointerType === 'mouse' ? verb.id : null)}
          onPointerLeave={() => onPreview(null)}
          onFocus={({ target: button }) => onPreview(button.matches(':focus-visible') ? verb.id : null)}
          onBlur={() => onPreview(null)}
        >
          <svg viewBox="0 0 24 18" aria-hidden="true">
            {ICONS[verb.id]}
          </svg>
          <b>{say.story.verbs.names[verb.action?.do === 'heal' ? 'reconnect' : verb.id]}</b>{' '}
          <small className="truncate">{verb.action === null ? verb.why : verb.target}</small>
        </button>
      ))}
      <MoreVerbs target={target} />
    </fieldset>
  );
}

/** The menu of everything that can be done to `target`. */
export const MoreVerbs = memo(function MoreVerbs({ target }: { target: EntityRef | null }) {
  const [menu, setMenu] = useState<{ readonly at: Point; readonly byKeyboard: boolean } | null>(null);
  return (
    <>
      <button
        type="button"
        className="story-verb"
        data-more=""
        aria-haspopup="menu"
        disabled={target === null}
        onClick={({ currentTarget, detail }) => {
          const { left, top } = currentTarget.getBoundingClientRect();
          setMenu({ at: { x: left, y: top }, byKeyboard: detail === 0 });
        }}
      >
        {say.story.verbs.more}
        <ChevronDown size={15} aria-hidden="true" />
      </button>
      {menu !== null && target !== null && (
        <Suspense fallback={null}>
          <ActionsList {...menu} target={target} side="top" onClose={() => setMenu(null)} />
        </Suspense>
      )}
    </>
  );
});
