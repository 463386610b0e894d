import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';

/** The "Run until" popup. The button of that name opens it, and so does a click on any countdown. */
export const UntilCard = lazyWithPrefetch(async () => (await import('./until-card.tsx')).RunUntilCard);
