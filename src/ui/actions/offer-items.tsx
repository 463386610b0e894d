import { Fragment, useState } from 'react';
import { isReady, type Offer } from '../offers/offer.ts';
import { usePage } from '../state/context.ts';
import { MenuItem, MenuSeparator } from '../widgets/menu.tsx';
import { useRealIds } from '../widgets/use-ids.ts';
import { useJudged } from './judge.ts';
import { takeOffer } from './take-offer.ts';

/** The rows of an `offer-menu`. They stay those of the moment when it opened; only the engine's verdicts change. */
export function OfferItems({ offers: given }: { offers: readonly Offer[] }) {
  const page = usePage();
  const named = useRealIds();
  const [offers] = useState(given);
  const judged = useJudged(offers);
  return (judged ?? offers).map((offer, i) => (
    <Fragment key={JSON.stringify(offer.action) + offer.words}>
      {i > 0 && offers[i - 1]?.group !== offer.group && (
        <MenuSeparator className="mx-2 my-1 h-px bg-hairline" />
      )}
      <MenuItem
        className="menu-item offer-item"
        data-action={isReady(offer) ? JSON.stringify(offer.action) : undefined}
        aria-busy={judged === null}
        disabled={offer.impossible !== ''}
        title={named(offer.impossible)}
        onSelect={() => takeOffer(page, offer)}
      >
        {named(offer.words)}
        {offer.impossible !== '' && (
          <span className="truncate text-2xs leading-[14px]">{named(offer.impossible)}</span>
        )}
      </MenuItem>
    </Fragment>
  ));
}
