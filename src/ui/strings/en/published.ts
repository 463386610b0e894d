import type { PublishedId, PublishedRow } from '../../../scenario/published/rows.ts';

export type PublishedRowText = Pick<PublishedRow, 'title' | 'published' | 'differs'>;

export const published = {
  title: 'Published vs. simulated results',
  intro:
    'Published results from real clusters, compared with the same experiments in Raftide using production timeouts and three seeds. No constants were tuned to match them.',
  real: 'Published',
  here: 'Simulated',
  cell: (_id: PublishedId, _field: keyof PublishedRowText, english: string): string => english,
} as const;
