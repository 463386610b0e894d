import { useState } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { OfferedMenuAction } from '../offers/offer.ts';
import { groupMenuActionsByTarget, menuStrings } from './group-menu-actions.ts';
import { ActionMenuItem, useActionMenuRows } from './action-menu-items.tsx';
import './offer-groups.css';

/**
 * The actions of a long menu, as titled groups of short names. A footer shows the focused action's full text, and the reason if it is
 * refused.
 */
export function GroupedActionMenuItems({
  offers,
  frame,
}: {
  offers: readonly OfferedMenuAction[];
  frame: Frame;
}) {
  const rows = useActionMenuRows(offers);
  const [focused, setFocused] = useState<string | null>(null);
  const offer = rows.find(({ key }) => key === focused)?.offer;
  // Every item has its full text as its accessible name, so a screen reader needs neither titles nor labels.
  return (
    <>
      <div className="offer-groups" onBlur={() => setFocused(null)}>
        {groupMenuActionsByTarget(rows, frame).map(({ title, lines }) => (
          <div key={title} className="offer-group">
            <b aria-hidden="true">{title}</b>
            {lines.map(({ label, items }) => (
              <div key={label} className="offer-line">
                {label !== '' && <small aria-hidden="true">{label}</small>}
                <div className="flex flex-wrap gap-1">
                  {items.map(({ name, row }) => (
                    <ActionMenuItem
                      key={row.key}
                      row={row}
                      shortName={name}
                      onFocus={() => setFocused(row.key)}
                    />
                  ))}
                </div>
              </div>
            ))}
          </div>
        ))}
      </div>
      <p className="offer-in-full flex overflow-hidden w-full h-8.5 flex-wrap" aria-hidden="true">
        {offer === undefined ? menuStrings().hint : offer.words}
        {offer !== undefined && <span className="text-warn">{offer.impossible}</span>}
      </p>
    </>
  );
}
