import { useState } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { Point } from '../base/geometry.ts';
import { isZoneRef, messageOfRef } from '../base/refs.ts';
import { CLIENT_REF } from '../narration/client-verb.ts';
import { isButtonDisabled, actionButtonLabel } from '../narration/verbs.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';
import type { OfferedMenuAction } from '../offers/offer.ts';
import { offeredActionsFor } from '../offers/offers.ts';
import { isRedundantAction } from '../offers/redundant.ts';
import { usePage } from '../state/context.ts';
import { describeEntity } from '../state/describe.ts';
import { frameWithMessage, seekToMessageFlight } from '../state/messages.ts';
import { showTool, showView } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { hasSorter } from '../subjects/sorter-key.ts';
import { Menu, MenuItem, MenuLabel, MenuSeparator } from '../widgets/menu.tsx';
import { clientActionVerbs } from './action-button-verbs.ts';
import { clickActionButton } from './click-action-button.ts';
import { ActionMenuItems, ActionMenuItem, useActionMenuRows } from './action-menu-items.tsx';
import { groupMenuActionsByTarget, menuStrings } from './group-menu-actions.ts';
import './offer-groups.css';

const ACTION_GROUPS = ['messages', 'reads', 'regions', 'processes', 'faults', 'data'] as const;
/** A narrower window may have no room for the menu on either side of the pointer. */
const BESIDE_MIN_PX = 860;
/** A list of more actions than this would scroll on a laptop, so they are grouped. */
const LISTED_MAX = 7;

interface Props {
  readonly target: EntityRef;
  /** Actions to list at the top of the menu, before the target's own actions. */
  readonly verbs?: readonly ActionButtonVerb[] | undefined;
  readonly point: Point;
  readonly byKeyboard: boolean;
  readonly side?: 'right' | 'top';
  readonly onClose: () => void;
}

/** The menu of actions that can be done to `target`, opened at a point of the window. */
export function ActionsList({ target: wanted, verbs: given, point, byKeyboard, side, onClose }: Props) {
  const { store, controller } = usePage();
  // Freeze the menu's target entity and the simulation frame when the menu opens, since the run plays on.
  const [target] = useState(wanted);
  const [frame] = useState(() => frameWithMessage(store.getState(), target));
  const verbs = given ?? (target === CLIENT_REF ? clientActionVerbs(store.getState()) : []);
  if (frame === null) return null;
  const offers = offeredActionsFor(frame, target).toSorted(
    (a, b) => ACTION_GROUPS.indexOf(a.group) - ACTION_GROUPS.indexOf(b.group),
  );
  const name = describeEntity(frame, target)?.name ?? '';
  const isGrouped =
    verbs.length + offers.filter((offer) => !isRedundantAction(offer, frame)).length > LISTED_MAX;
  return (
    <Menu
      label={say.menu.title(name)}
      place={{ position: 'fixed', left: point.x, top: point.y }}
      byKeyboard={byKeyboard}
      side={side ?? (isGrouped || window.innerWidth < BESIDE_MIN_PX ? 'bottom' : 'right')}
      className={isGrouped ? 'grouped-menu' : 'offer-menu'}
      onClose={onClose}
    >
      {verbs.map((verb) => (
        <MenuItem
          key={verb.id}
          data-more-verb={verb.id}
          data-action={JSON.stringify(verb.action)}
          title={verb.action === null ? verb.why : undefined}
          disabled={isButtonDisabled(verb)}
          onSelect={() => void clickActionButton(controller, verb)}
        >
          {actionButtonLabel(verb)}
          <small className="text-2xs text-ink-3">{verb.action === null ? verb.why : verb.target}</small>
        </MenuItem>
      ))}
      {verbs.length > 0 && <MenuSeparator />}
      <MenuLabel className="menu-subject">{name}</MenuLabel>
      {!isZoneRef(target) && (
        <MenuItem
          onSelect={() => {
            seekToMessageFlight(controller, messageOfRef(target));
            controller.select(target);
            showTool(controller, 'inspector');
          }}
        >
          {say.menu.inspect}
        </MenuItem>
      )}
      {hasSorter(frame, target) && (
        <MenuItem
          onSelect={() => {
            controller.select(target);
            showView(controller, 'sorter');
          }}
        >
          {say.sorter.open}
        </MenuItem>
      )}
      {store.getState().embed === null && (
        <MenuItem onSelect={() => store.setState({ paletteOpen: true })}>
          {say.story.verbs.everything}
        </MenuItem>
      )}
      {offers.length > 0 && <MenuSeparator />}
      {isGrouped ? (
        <GroupedActionMenuItems offers={offers} frame={frame} />
      ) : (
        <ActionMenuItems offers={offers} />
      )}
    </Menu>
  );
}

/**
 * The actions of a long menu, as titled groups of short names. A footer shows the focused action's full text, and the reason if it is
 * refused.
 */
function GroupedActionMenuItems({ offers, frame }: { offers: readonly OfferedMenuAction[]; frame: Frame }) {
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
      <p className="offer-in-full" aria-hidden="true">
        {offer === undefined ? menuStrings().hint : offer.words}
        {offer !== undefined && <span className="text-warn">{offer.impossible}</span>}
      </p>
    </>
  );
}
