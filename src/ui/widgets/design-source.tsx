import { DESIGNS } from '../../scenario/library/designs.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';

/** Where a design was published: a link, if it has an address. */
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
