import { Fragment, Suspense } from 'react';
import { refTo } from '../base/refs.ts';
import { usePage, useUiFields } from '../state/context.ts';
import { openMessageArrowPopover } from '../state/messages.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { messageTitle } from './stage-tooltip.tsx';
import { rectStyle } from './stage-button.tsx';

const ArrowCard = lazyWithPrefetch(async () => (await import('./arrow-card.tsx')).ArrowCard);

/** Renders a button over each message arrow of the cluster diagram while playback is paused. */
export function MessageArrowButtons() {
  const { controller } = usePage();
  const { arrows, openArrow: open, selection } = useUiFields('arrows', 'openArrow', 'selection');
  return arrows.map((spot) => {
    const { key, box, path, message } = spot;
    const ref = refTo.message(message.seq);
    const isOpen = key === open && selection === ref;
    const name = messageTitle(message);
    return (
      <Fragment key={key}>
        <button
          type="button"
          className="stage-arrow"
          data-ref={ref}
          data-spot=""
          style={rectStyle(box)}
          tabIndex={-1}
          aria-label={name}
          aria-pressed={isOpen}
          onClick={() => openMessageArrowPopover(controller, spot)}
        >
          <svg aria-hidden="true">
            <polyline points={path.map(({ x, y }) => `${x - box.x},${y - box.y}`).join(' ')} />
          </svg>
        </button>
        {isOpen && (
          <Suspense fallback={null}>
            <ArrowCard spot={spot} name={name} />
          </Suspense>
        )}
      </Fragment>
    );
  });
}
