import type { PublishedId, PublishedRow } from '../../../scenario/published/rows.ts';

export type PublishedRowText = Pick<PublishedRow, 'title' | 'published' | 'differs'>;

export const published = {
  title: 'Published beside simulated',
  intro:
    'Results that people have published of real clusters, and the same experiments here, on production timers and three seeds. No constant was tuned to fit them.',
  real: 'Published',
  here: 'Here',
  cell: (_id: PublishedId, _field: keyof PublishedRowText, english: string): string => english,
} as const;
