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
  const rows = (judged ?? offers).filter((_, i) => omitted[i] === false);
  const dataOf = (offer: Offer) => ({
    'data-action': isReady(offer) ? JSON.stringify(offer.action) : undefined,
    'data-formerly': named(formerWords(offer)),
  });
  // The demo driver reads these, to tell a program why it cannot choose one.
  const reasons = (judged ?? [])
    .filter(({ impossible }, i) => omitted[i] === true && impossible !== '')
    .map((offer) => (
      <div key={offer.words} hidden data-omitted="" {...dataOf(offer)}>
        {named(offer.words)}
        <span>{named(offer.impossible)}</span>
      </div>
    ));
  const items = rows.map((offer, i) => (
    <Fragment key={JSON.stringify(offer.action) + offer.words}>
      {i > 0 && rows[i - 1]?.group !== offer.group && (
        <MenuSeparator className="mx-2 my-1 h-px bg-hairline" />
      )}
      <MenuItem
        className="menu-item offer-item"
        {...dataOf(offer)}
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
  return [...items, ...reasons];
}
