import { groups } from 'd3-array';
import { useState } from 'react';
import { useCheckedOfferedActions } from '../actions/check-offered-actions.ts';
import { offeredLoadFactors } from '../offers/load-offers.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { FloatingCard } from '../widgets/floating-card.tsx';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { Switch } from '../widgets/switch.tsx';

/** The choice of the factor on the load, with the rate that is reached, and why any factor is missing. */
export function LoadCard(place: PopoverAnchorProps) {
  const { controller } = usePage();
  const frame = useUi(({ shown }) => shown);
  const [offers] = useState(() => (frame === null ? [] : offeredLoadFactors(frame)));
  const checkedOffers = useCheckedOfferedActions(offers) ?? offers;
  if (frame === null) return null;
  const words = say.load;
  const possible = checkedOffers.filter(({ impossible }) => impossible === '');
  const refusedByReason = groups(
    checkedOffers.filter((offer) => !possible.includes(offer)),
    ({ impossible }) => impossible,
  );
  return (
    <FloatingCard {...place} label={words.title} side="bottom" align="start" className="load-card">
      <p>
        <b>{words.title}</b> {words.reached(frame.load.writesPerS)}
      </p>
      {possible.length > 0 && (
        <Switch
          label={words.title}
          choices={possible.map(({ times }) => ({ id: String(times), words: words.factor(times) }))}
          chosen={String(frame.load.times)}
          onChoose={(times) => {
            place.onClose();
            void applyClickedAction(controller, { do: 'setLoad', times: Number(times) });
          }}
        />
      )}
      {refusedByReason.map(([why, own]) => (
        <small key={why}>
          {possible.length === 0
            ? say.story.verbs.cannot(words.title, why)
            : words.missing(
                own.map(({ times }) => words.factor(times)),
                why,
              )}
        </small>
      ))}
    </FloatingCard>
  );
}
