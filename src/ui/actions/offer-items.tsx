import { Fragment, useState } from 'react';
import { formerWords } from '../offers/former-words.ts';
import { isReady, type Offer } from '../offers/offer.ts';
import { isRedundant } from '../offers/redundant.ts';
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
  const [{ frame }] = useState(() => page.store.getState());
  const omitted = offers.map((offer) => frame !== null && isRedundant(offer, frame));
  return (judged ?? offers).map((offer, i) => {
    const key = JSON.stringify(offer.action) + offer.words;
    const data = {
      'data-action': isReady(offer) ? JSON.stringify(offer.action) : undefined,
      'data-formerly': named(formerWords(offer)),
    };
    const reason = offer.impossible !== '' && (
      <span className="truncate text-2xs leading-[14px]">{named(offer.impossible)}</span>
    );
    // The demo driver takes the first row that has its words. It must find this one in its place, and learn why it is refused.
    if (omitted[i] === true)
      return (
        reason && (
          <div key={key} hidden data-omitted="" {...data}>
            {named(offer.words)}
            {reason}
          </div>
        )
      );
    const above = offers.findLast((_, place) => place < i && omitted[place] === false) ?? offer;
    return (
      <Fragment key={key}>
        {above.group !== offer.group && <MenuSeparator className="mx-2 my-1 h-px bg-hairline" />}
        <MenuItem
          className="menu-item offer-item"
          {...data}
          aria-busy={judged === null}
          disabled={offer.impossible !== ''}
          title={named(offer.impossible)}
          onSelect={() => takeOffer(page, offer)}
        >
          {named(offer.words)}
          {reason}
        </MenuItem>
      </Fragment>
    );
  });
}
