import { useState } from 'react';
import type { Action } from '../../model/command.ts';
import type { SimTime } from '../../model/time.ts';
import { fetchActionRefusals } from '../actions/check-offered-actions.ts';
import { ActionForm } from '../actions/form/action-form.tsx';
import { formStrings } from '../actions/form/fields.ts';
import { paletteRowForAction, paletteRowsForActionKinds } from '../actions/palette-rows.ts';
import { PaletteSearchDialog } from '../actions/palette-search-dialog.tsx';
import { isOneClickAction, type OfferedMenuAction, type ActionFormRequest } from '../offers/offer.ts';
import { offeredPdBalancingActions } from '../offers/store-offers.ts';
import { offeredTableActions } from '../offers/table-offers.ts';
import { usePage } from '../state/context.ts';
import { useBuilder } from './context.ts';

export const OFFERS_SHOWN = 80;

/** A search over all actions and faults that adds the chosen one as a command at `at`. The run must already be at that moment. */
export function AddActionSearch({ at, onClose }: { at: SimTime; onClose: () => void }) {
  const page = usePage();
  const { session } = useBuilder();
  const [question, setQuestion] = useState<ActionFormRequest | null>(null);
  const add = (action: Action, gesture?: object) =>
    session.edit({ do: 'addCommand', command: { at, ...action } }, gesture);
  const submit = async (action: Action) => {
    const [refusal = null] = await fetchActionRefusals(page, [action]);
    if (refusal === null) add(action);
    return refusal;
  };
  if (question !== null) return <ActionForm question={question} onSubmit={submit} onClose={onClose} />;

  const applyOffer = (offer: OfferedMenuAction) => {
    if (!isOneClickAction(offer)) return setQuestion(offer);
    const gesture = {};
    for (const action of [offer.action, ...(offer.also ?? [])]) add(action, gesture);
    onClose();
  };
  const { frame } = page.store.getState();
  // Ready-made actions for PD's balancing and for tables. Without them the user would have to fill in several forms, or invent names.
  const shortcuts =
    frame === null ? [] : [...offeredPdBalancingActions(frame), ...offeredTableActions(frame)];
  return (
    <PaletteSearchDialog
      choices={[
        ...shortcuts.map((offer) => paletteRowForAction(offer, applyOffer)),
        ...paletteRowsForActionKinds(applyOffer, (action) => setQuestion({ action })),
      ]}
      placeholder={formStrings().search}
      onTyped={(_turn, action) => setQuestion({ action })}
      onClose={onClose}
    />
  );
}
