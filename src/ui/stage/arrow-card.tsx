import { ChevronRight } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useEffect, useState } from 'react';
import type { RaftMessageContent } from '../../model/journal.ts';
import { US_PER_MS } from '../../model/time.ts';
import { runActionOrOpenForm } from '../actions/run-action-or-open-form.ts';
import { refTo } from '../base/refs.ts';
import { offeredActionsFor, oneClickActionsOfKind } from '../offers/offers.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage } from '../state/context.ts';
import {
  frameWithMessage,
  openAdjacentArrow,
  seekToMessageFlight,
  type ArrowHitArea,
} from '../state/messages.ts';
import { showTool } from '../state/tools.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { rectStyle } from './stage-button.tsx';

/** A popover with the content of a Raft message, and buttons to drop, delay or inspect the message. */
export function ArrowCard({ spot: { key, box, message }, name }: { spot: ArrowHitArea; name: string }) {
  const page = usePage();
  const { controller, store } = page;
  const [content, setContent] = useState<RaftMessageContent | null>(null);
  useEffect(() => void page.engine.raftMessage(message).then(setContent, page.crashed), [page, message]);

  const ref = refTo.message(message.seq);
  const frame = frameWithMessage(store.getState(), ref);
  const offers =
    frame === null
      ? []
      : [
          ...oneClickActionsOfKind(frame, ref, 'dropMessage'),
          ...oneClickActionsOfKind(frame, ref, 'delayMessage'),
        ];
  const formAction =
    frame && offeredActionsFor(frame, ref).find(({ asks, impossible }) => asks !== null && impossible === '');
  const close = () => store.getState().openArrow === key && store.setState({ openArrow: null });
  const words = say.arrow;
  return (
    <Popover.Root open onOpenChange={close}>
      <Popover.Anchor className="pointer-events-none" style={rectStyle(box)} />
      <Popover.Portal>
        <Popover.Content
          role="toolbar"
          className="stage-likely stage-arrow-card"
          aria-label={name}
          side="top"
          collisionPadding={6}
          onFocusOutside={(event) => event.preventDefault()}
        >
          <small>{name}</small>
          <p aria-live="polite">{content && words.content(message.label, content)}</p>
          {content && <small>{words.fields(content)}</small>}
          {message.doomed && <small>{words.doomed}</small>}
          {message.waits === true && <small>{words.waits}</small>}
          {content !== null && content.others > 0 && <small>{words.batch(content.others)}</small>}
          {offers
            .filter(({ impossible }) => impossible === '')
            .map(({ action, words: title }) => (
              <button
                key={title}
                type="button"
                onClick={() => {
                  controller.select(null);
                  void applyClickedAction(controller, action);
                }}
              >
                {action.do === 'delayMessage'
                  ? words.delay(formatAxisTickMs(action.byUs / US_PER_MS))
                  : words.drop}
              </button>
            ))}
          {formAction && (
            <button
              type="button"
              onClick={() => {
                close();
                runActionOrOpenForm(page, formAction);
              }}
            >
              {words.delay('…')}
            </button>
          )}
          {store.getState().embed === null && (
            <button
              type="button"
              data-quiet=""
              onClick={() => {
                close();
                seekToMessageFlight(controller, message.seq);
                showTool(controller, 'inspector');
              }}
            >
              {say.menu.inspect}
            </button>
          )}
          {/* This button selects the next message, because arrows between close rows overlap and are hard to click. */}
          <button
            type="button"
            data-quiet=""
            aria-label={say.palette.nextMessage}
            data-repeats=""
            title="]"
            onClick={() => openAdjacentArrow(controller, 1)}
          >
            <ChevronRight size={15} aria-hidden="true" />
          </button>
          <Popover.Arrow width={10} height={5} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
