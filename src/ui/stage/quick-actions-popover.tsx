import { Popover } from 'radix-ui';
import { useMemo } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import { useCheckedOfferedActions } from '../actions/check-offered-actions.ts';
import { runActionOrOpenForm } from '../actions/run-action-or-open-form.ts';
import { allActionButtonVerbs, clientActionVerbs } from '../actions/action-button-verbs.ts';
import { clickActionButton } from '../actions/click-action-button.ts';
import { isZoneRef, refTo, regionOfRef, txnOfRef } from '../base/refs.ts';
import { CLIENT_REF } from '../narration/client-verb.ts';
import { isButtonDisabled, actionButtonLabel } from '../narration/verbs.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';
import { commonOfferedActions } from '../offers/common-offers.ts';
import { isOneClickAction } from '../offers/offer.ts';
import { offeredActionsFor } from '../offers/offers.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { showTool, showView } from '../state/tools.ts';
import { say, namesOf } from '../strings/index.ts';
import { hasSorter } from '../subjects/sorter-key.ts';

interface Props {
  readonly target: EntityRef;
  readonly name: string;
  readonly spot: HTMLElement;
  readonly onMore: () => void;
  readonly onClose: () => void;
}

/**
 * A popover of buttons for the likeliest actions, beside the clicked element. Unlike a menu it leaves the focus where it is, and the next
 * click may go to one of the main action buttons.
 */
export function QuickActionsPopover({ target, name, spot, onMore, onClose }: Props) {
  const page = usePage();
  const { controller, store } = page;
  const { frame, hasDock } = useUi(({ shown, embed }) => ({ frame: shown, hasDock: embed === null }));
  const checkedOffers = useCheckedOfferedActions(
    useMemo(() => (frame === null ? [] : offeredActionsFor(frame, target)), [frame, target]),
  );
  // The buttons depend on the engine's verdicts on which actions are possible, so render nothing until those arrive.
  if (frame === null || checkedOffers === null) return null;
  const offers = commonOfferedActions(frame, checkedOffers);
  const verbs = verbsAbout(target, store.getState());
  const isTxn = txnOfRef(target) !== null;
  const formOffer = checkedOffers.find(
    (offer) =>
      offer.impossible === '' &&
      !isOneClickAction(offer) &&
      offer.action.do === (isTxn ? 'txnUpdate' : 'splitRegion'),
  );
  // Show a capture's zone here: a phone, and a story's picture, have no other room for it.
  const zone = frame.captures.find(({ process }) => refTo.process(process) === target)?.az;
  if (offers.length === 0 && formOffer === undefined && !hasDock) return null;
  const withClose = (act: () => unknown) => () => {
    onClose();
    act();
  };
  return (
    <Popover.Root open onOpenChange={onClose}>
      <Popover.Anchor virtualRef={{ current: spot }} />
      <Popover.Portal>
        <Popover.Content
          role="toolbar"
          className="stage-likely"
          aria-label={say.menu.title(name)}
          side="top"
          sideOffset={2}
          collisionPadding={6}
          onOpenAutoFocus={(event) => event.preventDefault()}
          onInteractOutside={(event) => {
            // A second click on the same cluster diagram element opens its menu, and must not count as a click outside.
            if (event.target instanceof Node && spot.contains(event.target)) event.preventDefault();
          }}
        >
          {zone !== undefined && <small>{say.story.stage.inZone(namesOf(frame).bareZone(zone))}</small>}
          {verbs.map((verb) => (
            <button
              key={verb.id}
              type="button"
              title={verb.action === null ? undefined : verb.target}
              onClick={withClose(() => clickActionButton(controller, verb))}
            >
              {actionButtonLabel(verb)}
            </button>
          ))}
          {formOffer !== undefined && (
            <button type="button" onClick={withClose(() => runActionOrOpenForm(page, formOffer))}>
              {isTxn ? say.txn.labels.lockRow : say.inspector.splitAt}
            </button>
          )}
          {offers.map(({ action, label, words }) => (
            <button
              key={label}
              type="button"
              title={words}
              onClick={withClose(() => applyClickedAction(controller, action))}
            >
              {isTxn && action.do === 'kill' ? say.txn.labels.killClient : label}
            </button>
          ))}
          {hasSorter(frame, target) && store.getState().stageView !== 'sorter' && (
            <button type="button" data-quiet="" onClick={withClose(() => showView(controller, 'sorter'))}>
              {say.sorter.name}
            </button>
          )}
          {hasDock && !isZoneRef(target) && (
            <button type="button" data-quiet="" onClick={withClose(() => showTool(controller, 'inspector'))}>
              {say.menu.inspect}
            </button>
          )}
          <button type="button" data-quiet="" aria-haspopup="menu" onClick={withClose(onMore)}>
            {say.menu.more}
          </button>
          <Popover.Arrow width={10} height={5} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** Returns the action buttons (verbs) for a cluster diagram element: the client's own, or the main buttons that act on a Region. */
function verbsAbout(target: EntityRef, state: UiState): readonly ActionButtonVerb[] {
  if (target === CLIENT_REF) return clientActionVerbs(state).filter((verb) => !isButtonDisabled(verb));
  const region = regionOfRef(target);
  return allActionButtonVerbs(state).filter(
    ({ action }) => action !== null && 'region' in action && action.region === region,
  );
}
