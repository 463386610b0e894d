import { formatTimedCommand } from '../actions/index.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import type { RealIdUpgrade } from '../document/real-ids.ts';
import type { Viewpoint } from './viewpoint.ts';

/**
 * Converts the store and Region ids in a link's selection, log filter, saved remedies and compared run, if its document's ids were
 * upgraded.
 */
export function upgradeViewpointIds(view: Viewpoint, ids: RealIdUpgrade | null): Viewpoint {
  if (ids === null) return view;
  const { selection, pinnedLog, tries, versus } = view;
  const upgradeCommand = (text: string): string => {
    const parsed = parseTimedCommand(text);
    if (!parsed.ok) return text;
    const { at, action } = parsed.value;
    return formatTimedCommand({ at, action: ids.command({ at, ...action }) });
  };
  return {
    ...view,
    selection: selection && ids.ref(selection),
    ...(pinnedLog !== undefined && { pinnedLog: ids.region(pinnedLog) }),
    ...(tries && {
      tries: {
        ...tries,
        kept: tries.kept.map((each) => ({ ...each, commands: each.commands.map(ids.command) })),
      },
    }),
    // In the flags of the `versus` run, ids occur only inside quoted commands.
    ...(versus !== undefined && {
      versus: versus.replaceAll(
        /(['"])(.*?)\1/g,
        (_, quote: string, text: string) => quote + upgradeCommand(text) + quote,
      ),
    }),
  };
}
