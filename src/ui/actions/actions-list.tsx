import type { EntityRef } from '../../model/inspection.ts';
import { messageOf } from '../base/refs.ts';
import { CLIENT_REF } from '../narration/client-verb.ts';
import { isDisabled, nameOfVerb } from '../narration/verbs.ts';
import type { Verb } from '../narration/verbs.ts';
import { offersFor } from '../offers/offers.ts';
import { describe } from '../state/describe.ts';
import type { Point } from '../base/geometry.ts';
import { usePage } from '../state/context.ts';
import { frameWithMessage, returnToFlight } from '../state/messages.ts';
import { showTool, showView } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { hasSorter } from '../subjects/sorter-key.ts';
import { Menu, MenuItem, MenuLabel, MenuSeparator } from '../widgets/menu.tsx';
import { useRealIds } from '../widgets/use-ids.ts';
import { takeOffer } from './take-offer.ts';
import { clientVerbsIn, takeVerb } from './take-verb.ts';

interface Props {
  readonly target: EntityRef;
  /** They come first. */
  readonly verbs?: readonly Verb[] | undefined;
  readonly at: Point;
  readonly byKeyboard: boolean;
  readonly side?: 'right' | 'top';
  readonly onClose: () => void;
}

/** What can be done to `target`, at a point of the window. */
export function ActionsList({ target, verbs: given, at, byKeyboard, side = 'right', onClose }: Props) {
  const page = usePage();
  const { store, controller } = page;
  const frame = frameWithMessage(store.getState(), target);
  const verbs = given ?? (target === CLIENT_REF ? clientVerbsIn(store.getState()) : []);
  const named = useRealIds();
  if (frame === null) return null;
  const offers = offersFor(frame, target);

  const name = named(describe(frame, target)?.name ?? '');
  const groups = (['messages', 'reads', 'regions', 'processes', 'faults', 'data'] as const)
    .map((group) => offers.filter((offer) => offer.group === group))
    .filter((group) => group.length > 0);
  return (
    <Menu
      label={say.menu.title(name)}
      place={{ position: 'fixed', left: at.x, top: at.y }}
      byKeyboard={byKeyboard}
      side={side}
      className="max-h-[70vh] overflow-y-auto"
      onClose={onClose}
    >
      {verbs.map((verb) => (
        <MenuItem
          key={verb.id}
          className="menu-item"
          data-more-verb={verb.id}
          data-action={JSON.stringify(verb.action)}
          title={verb.action === null ? verb.why : undefined}
          disabled={isDisabled(verb)}
          onSelect={() => void takeVerb(controller, verb.id)}
        >
          {nameOfVerb(verb)}
          <small className="text-2xs text-ink-3">{verb.action === null ? verb.why : verb.target}</small>
        </MenuItem>
      ))}
      {verbs.length > 0 && <MenuSeparator className="mx-2 my-1 h-px bg-hairline" />}
      <MenuLabel className="px-[9px] pt-1 pb-[6px] text-2xs font-semibold text-ink-3">{name}</MenuLabel>
      <MenuItem
        className="menu-item"
        onSelect={() => {
          returnToFlight(controller, messageOf(target));
          controller.select(target);
          showTool(controller, 'inspector');
        }}
      >
        {say.menu.inspect}
      </MenuItem>
      {hasSorter(frame, target) && (
        <MenuItem
          className="menu-item"
          onSelect={() => {
            controller.select(target);
            showView(controller, 'sorter');
          }}
        >
          {say.sorter.open}
        </MenuItem>
      )}
      {store.getState().embed === null && (
        <MenuItem
          className="menu-item"
          onSelect={() => store.setState({ paletteOpen: true, paletteText: '' })}
        >
          {say.story.verbs.everything}
        </MenuItem>
      )}
      {groups.map((group) => (
        <div key={group[0]?.group}>
          <MenuSeparator className="mx-2 my-1 h-px bg-hairline" />
          {group.map((offer) => (
            <MenuItem
              key={offer.words}
              className="menu-item"
              data-action={offer.asks === null ? JSON.stringify(offer.action) : undefined}
              disabled={offer.impossible !== ''}
              onSelect={() => takeOffer(page, offer)}
            >
              {named(offer.words)}
              {offer.impossible !== '' && (
                <span className="text-2xs text-ink-3">{named(offer.impossible)}</span>
              )}
            </MenuItem>
          ))}
        </div>
      ))}
    </Menu>
  );
}
