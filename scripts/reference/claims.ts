import { DEFAULT_BASE_URL } from '../../src/headless/link-base.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import { claimLinksOf } from '../../src/scenario/claims/links.ts';
import { claimRowOf } from '../../src/scenario/claims/verdicts.ts';
import { claimsEn } from '../../src/ui/strings/en/claims.ts';
import { readSource } from '../sources.mjs';
import { table, withSection } from './markdown.ts';

/** The page of the manual that describes each design. */
export const DESIGN_PAGES: Readonly<Record<PublishedDesignId, string>> = {
  'rawkv-cdc': 'docs/protocols/change-data-capture.md',
  ticdc: 'docs/protocols/capture-cluster.md',
  undo: 'docs/protocols/recovery.md',
  'partial-checkpoints': 'docs/protocols/streaming.md',
  'follower-replication': 'docs/protocols/follower-replication.md',
};

/** Returns a design's page of the manual, with its table of claims regenerated. */
export function designPage(design: PublishedDesignId): string {
  const rows = claimLinksOf(design).map(([id, link]) => {
    const { claim, figure, more = [], verdict, simplified } = claimRowOf(id, claimsEn.claims);
    return [
      claim,
      typeof more === 'string'
        ? `${figure} ${more}`
        : [figure, ...more.map((cells) => cells.join(', '))].join('<br>'),
      `[${claimsEn.verdicts[verdict]}](${DEFAULT_BASE_URL}${link})`,
      simplified,
    ];
  });
  const head = Object.values(claimsEn.heads).map((each) => each.toLowerCase());
  return withSection(readSource(DESIGN_PAGES[design]), ['claims', table(head, rows)]);
}
