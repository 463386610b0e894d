import { ArrowRight, Check, CircleHelp, Contrast, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import { usePage } from '../../state/context.ts';
import { claimsEn } from '../../strings/en/claims.ts';
import { lazyStrings, say } from '../../strings/index.ts';
import { claimLinksOf, type ClaimId } from '../../../scenario/claims/links.ts';
import { claimRowOf } from '../../../scenario/claims/verdicts.ts';
import './claims.css';

const ICONS = { holds: Check, partly: Contrast, fails: X, unknown: CircleHelp };

/** The end of a design's lessons: what its source claims, and what Raftide measures. The children are the buttons that lead on. */
export function ClaimsTable({ design, children }: { design: PublishedDesignId; children: ReactNode }) {
  const { intro, heads } = lazyStrings('claims', claimsEn);
  const title = say.paths.toClaims;
  return (
    <main className="claims" data-view="claims" aria-label={title}>
      <header>
        <h2 className="chart-voice">{title}</h2>
        <p>{intro}</p>
      </header>
      <table>
        <thead>
          <tr className="claims-head">
            {Object.values(heads).map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {claimLinksOf(design).map(([id, link]) => (
            <Row key={id} id={id} link={link} />
          ))}
        </tbody>
      </table>
      <footer>{children}</footer>
    </main>
  );
}

function Row({ id, link }: { id: ClaimId; link: string }) {
  const page = usePage();
  const { claims, verdicts, heads, show } = lazyStrings('claims', claimsEn);
  const { claim, figure, more, verdict, simplified } = claimRowOf(id, claims);
  const Icon = ICONS[verdict];
  return (
    <tr data-claim={id}>
      <th scope="row">{claim}</th>
      <td>
        {`${withUnbrokenUnits(figure)} `}
        <a
          href={link}
          aria-label={`${show}: ${claim}`}
          onClick={(event) => {
            if (event.ctrlKey || event.metaKey || event.shiftKey) return;
            // An embedded page must not follow the link, which would add to the history of the page around it.
            event.preventDefault();
            page.openFragment(link);
          }}
        >
          {show}
          <ArrowRight aria-hidden="true" />
        </a>
        {typeof more === 'string' && <p className="claims-more">{withUnbrokenUnits(more)}</p>}
        {typeof more === 'object' && <Variants rows={more} />}
      </td>
      <td data-verdict={verdict}>
        <span>
          <Icon aria-hidden="true" />
          {verdicts[verdict]}
        </span>
      </td>
      <td data-label={heads.simplified}>{withUnbrokenUnits(simplified)}</td>
    </tr>
  );
}

function Variants({ rows: [heads = [], ...rows] }: { rows: readonly (readonly string[])[] }) {
  return (
    <table className="claims-variants">
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head}>{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((cells) => (
          <tr key={cells[0]}>
            {cells.map((cell) => (
              <td key={cell}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Keeps a number and its unit on one line. */
function withUnbrokenUnits(text: string): string {
  return text.replaceAll(/(?<=\d) (?=%|(?:s|ms|kB)\b)/g, '\u00A0');
}
