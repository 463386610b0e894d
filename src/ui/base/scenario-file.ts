import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import { authorshipAgainst } from '../../scenario/document/authorship.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { originalScenarioOf } from '../../scenario/library/original.ts';

/**
 * Returns the name and JSON of a run's saved file. The file lists the user's commands (`clicks`), unless there are none and a reader would
 * infer none.
 */
export function scenarioFileOf({
  document,
  clicks,
  captioned,
}: AuthoredDocument): [name: string, text: string] {
  const inferred = authorshipAgainst(originalScenarioOf(document), document.commands);
  const json = {
    ...omitDefaults(document),
    ...(clicks.length + inferred.clicks.length > 0 && { clicks }),
    ...(captioned.length > 0 && { captioned }),
  };
  return [`${document.id}.raftide.json`, `${JSON.stringify(json, null, 2)}\n`];
}
