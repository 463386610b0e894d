import type { AuthoredDocument } from '../../scenario/document/authorship.ts';
import { authorshipAgainst } from '../../scenario/document/authorship.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { originalScenarioOf } from '../../scenario/library/original.ts';

/** Returns the file that a run is saved as. It says whose the commands are, unless all are the script's and would also be taken for that. */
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
