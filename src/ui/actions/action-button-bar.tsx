import { ChevronDown } from 'lucide-react';
import { memo, Suspense, useState } from 'react';
import type { RegionRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { refTo, regionOfRef } from '../base/refs.ts';
import type { Point } from '../base/geometry.ts';
import { usePage } from '../state/context.ts';
import { clickActionButton } from './click-action-button.ts';
import { ACTION_BUTTON_ICONS } from './action-button-icons.tsx';
import { isButtonDisabled, actionButtonLabel, DEFAULT_ACTION_VERB_IDS } from '../narration/verbs.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';
import { say } from '../strings/index.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';

const ActionsList = lazyWithPrefetch(async () => (await import('./actions-list.tsx')).ActionsList);

/**
 * The four main action buttons (verbs), in fixed positions, and a More menu with the actions on the selected entity or the chosen Region's
 * leader. The verbs in `more` come first in that menu.
 */
export function ActionButtonBar({
  verbs,
  more,
  chosen,
  onPreview,
}: {
  verbs: readonly ActionButtonVerb[];
  more: readonly ActionButtonVerb[];
  chosen: RegionRow | undefined;
  onPreview: (verb: ActionButtonVerb | null) => void;
}) {
  const { controller, store } = usePage();
  const runVerb = (verb: ActionButtonVerb) => {
    onPreview(null);
    void clickActionButton(controller, verb);
  };
  const { selection } = store.getState();
  const leader =
    chosen === undefined
      ? null
      : refTo.peer(chosen.id, chosen.leader === 0 ? (chosen.stores[0] ?? 0) : chosen.leader);
  const isSelectionGone = regionOfRef(selection) !== null && regionOfRef(selection) !== chosen?.id;
  const target = isSelectionGone || verbs.length === 0 ? leader : (selection ?? leader);
  return (
    <fieldset className="story-verbs" aria-label={say.story.verbs.title}>
      {verbs.length === 0 &&
        DEFAULT_ACTION_VERB_IDS.map((id) => (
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
          aria-disabled={isButtonDisabled(verb)}
          title={verb.action === null ? verb.why : undefined}
          onClick={() => runVerb(verb)}
          onPointerEnter={({ pointerType }) => onPreview(pointerType === 'mouse' ? verb : null)}
          onPointerLeave={() => onPreview(null)}
          onFocus={({ target: button }) => onPreview(button.matches(':focus-visible') ? verb : null)}
          onBlur={() => onPreview(null)}
        >
          <svg viewBox="0 0 24 18" aria-hidden="true">
            {ACTION_BUTTON_ICONS[verb.id]}
          </svg>
          <b>{actionButtonLabel(verb)}</b>{' '}
          <small title={verb.action === null ? undefined : verb.target}>
            {verb.action === null ? verb.why : verb.target}
          </small>
        </button>
      ))}
      <MoreActionsMenu target={target} verbs={more.length === 0 ? undefined : more} />
    </fieldset>
  );
}

/** The menu of everything that can be done to `target`. */
export const MoreActionsMenu = memo(function MoreActionsMenu({
  target,
  verbs,
}: {
  target: EntityRef | null;
  verbs?: readonly ActionButtonVerb[] | undefined;
}) {
  const [menu, setMenu] = useState<{ readonly point: Point; readonly byKeyboard: boolean } | null>(null);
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
          setMenu({ point: { x: left, y: top }, byKeyboard: detail === 0 });
        }}
      >
        {say.story.verbs.more}
        <ChevronDown size={15} aria-hidden="true" />
      </button>
      {menu !== null && target !== null && (
        <Suspense fallback={null}>
          <ActionsList {...menu} target={target} verbs={verbs} side="top" onClose={() => setMenu(null)} />
        </Suspense>
      )}
    </>
  );
});
