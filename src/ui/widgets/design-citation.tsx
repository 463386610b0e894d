import { PUBLISHED_DESIGNS } from '../../scenario/library/designs.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';

/** Names where a design was published, as a link if there is a URL. */
export function DesignCitation({ design }: { design: PublishedDesignId }) {
  const { name, url } = PUBLISHED_DESIGNS[design].source;
  const citationText = say.stories.source(name);
  if (url === null) return <span className="design-source">{citationText}</span>;
  return (
    <a className="design-source" href={url} target="_blank" rel="noreferrer">
      {citationText}
    </a>
  );
}
