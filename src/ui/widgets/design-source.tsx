import { DESIGNS } from '../../scenario/library/designs.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';

/** Names where a design was published, as a link if there is a URL. */
export function DesignSource({ design }: { design: DesignId }) {
  const { name, url } = DESIGNS[design].source;
  const words = say.stories.source(name);
  if (url === null) return <span className="design-source">{words}</span>;
  return (
    <a className="design-source" href={url} target="_blank" rel="noreferrer">
      {words}
    </a>
  );
}
