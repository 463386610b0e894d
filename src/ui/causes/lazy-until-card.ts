import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';

/** The card of Run until, which its button and every countdown open. */
export const UntilCard = lazyWithPrefetch(async () => (await import('./until-card.tsx')).RunUntilCard);
