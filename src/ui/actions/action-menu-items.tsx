import { Fragment, useState } from 'react';
import { isOneClickAction, type OfferedMenuAction } from '../offers/offer.ts';
import { isRedundantAction } from '../offers/redundant.ts';
import { usePage } from '../state/context.ts';
import { MenuItem, MenuSeparator } from '../widgets/menu.tsx';
import { useCheckedOfferedActions } from './check-offered-actions.ts';
import { runActionOrOpenForm } from './run-action-or-open-form.ts';

export interface ActionMenuRow {
  readonly key: string;
  readonly offer: OfferedMenuAction;
  readonly isOmitted: boolean;
  readonly isJudged: boolean;
}

/** Returns the menu's rows, frozen when the menu opened; only the engine's refusals are updated. */
export function useActionMenuRows(given: readonly OfferedMenuAction[]): readonly ActionMenuRow[] {
  const { store } = usePage();
  const [offers] = useState(given);
  const checkedOffers = useCheckedOfferedActions(offers);
  const [{ frame }] = useState(() => store.getState());
  return offers.map((offer, i) => ({
    key: JSON.stringify(offer.action) + offer.words,
    offer: checkedOffers?.[i] ?? offer,
    isOmitted: frame !== null && isRedundantAction(offer, frame),
    isJudged: checkedOffers !== null,
  }));
}

/** The actions of a short menu as a plain list, with a separator between groups. */
export function ActionMenuItems({ offers }: { offers: readonly OfferedMenuAction[] }) {
  const rows = useActionMenuRows(offers);
  return rows.map((row, i) => {
    const previousRow = rows.findLast(({ isOmitted }, place) => place < i && !isOmitted) ?? row;
    return (
      <Fragment key={row.key}>
        {!row.isOmitted && previousRow.offer.group !== row.offer.group && <MenuSeparator />}
        <ActionMenuItem row={row} />
      </Fragment>
    );
  });
}

/**
 * One action in a menu. With a `shortName`, only that name is visible and the menu shows the rest for the focused item, so a refused item
 * can still take the focus. The demo driver reads the text from the first child, and the reason from the only `span`.
 */
export function ActionMenuItem({
  row: { offer, isOmitted, isJudged },
  shortName,
  onFocus,
}: {
  row: ActionMenuRow;
  shortName?: string;
  onFocus?: () => void;
}) {
  const page = usePage();
  const { words } = offer;
  const isRefused = offer.impossible !== '';
  const hasShortName = shortName !== undefined;
  const data = {
    'data-action': isOneClickAction(offer) ? JSON.stringify(offer.action) : undefined,
  };
  const reason = isRefused && (
    <span className={hasShortName ? 'sr-only' : 'truncate text-2xs leading-[14px]'}>{offer.impossible}</span>
  );
  // A row that is omitted from the menu stays in the DOM, hidden. The Playwright driver takes the first row whose text matches, and can
  // then report why the action is refused.
  if (isOmitted)
    return (
      reason && (
        <div hidden data-omitted="" {...data}>
          {words}
          {reason}
        </div>
      )
    );
  return (
    <MenuItem
      className={hasShortName ? 'menu-item' : 'menu-item offer-item'}
      {...data}
      aria-busy={!isJudged}
      aria-disabled={isRefused || undefined}
      disabled={isRefused && !hasShortName}
      title={offer.impossible}
      onFocus={onFocus}
      onSelect={(event) => (isRefused ? event.preventDefault() : runActionOrOpenForm(page, offer))}
    >
      {hasShortName ? <div className="sr-only">{words}</div> : words}
      {hasShortName && <div aria-hidden="true">{shortName}</div>}
      {reason}
    </MenuItem>
  );
}
