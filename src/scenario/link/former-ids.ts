import { formatTimedCommand } from '../actions/index.ts';
import { parseTimedCommand } from '../actions/parse-action.ts';
import type { ScenarioDoc } from '../document/document.ts';
import type { RealIdUpgrade } from '../document/real-ids.ts';
import { formatChanges, parseChanges } from '../document/variant.ts';
import { formatVary, parseValueLists, parseVary } from '../trade-off/request.ts';
import { upgradeFieldValue } from './former-field-ids.ts';
import type { Viewpoint } from './viewpoint.ts';

/**
 * Converts the store and Region IDs in a link's selection, log filter, saved mitigations, compared run and trade-off, if the IDs of its
 * document, `scenario`, were upgraded. Flags that do not parse stay as they are, and are reported when the link is opened.
 */
export function upgradeViewpointIds(
  view: Viewpoint,
  ids: RealIdUpgrade | null,
  scenario: ScenarioDoc,
): Viewpoint {
  if (ids === null) return view;
  const { selection, pinnedLog, tries, versus } = view;
  return {
    ...view,
    selection: selection && ids.ref(selection),
    ...(pinnedLog !== undefined && { pinnedLog: ids.region(pinnedLog) }),
    ...(tries && {
      tries: {
        ...tries,
        kept: tries.kept.map((each) => ({ ...each, commands: each.commands.map(ids.command) })),
        ...(tries.toggled && { toggled: tries.toggled.map(ids.command) }),
      },
    }),
    ...(versus !== undefined && { versus: upgradeFlags(versus, ids, scenario) }),
    ...upgradeTradeOff(view, ids, scenario),
  };
}

/** Converts the IDs in a variant's `--set` and `--do` flags. */
function upgradeFlags(flags: string, ids: RealIdUpgrade, scenario: ScenarioDoc): string {
  const changes = parseChanges(flags);
  if (!changes.ok) return flags;
  return formatChanges({
    ...changes.value,
    set: changes.value.set.map((assignment) => {
      const [, path, value = ''] = /^([^=]*)=(.*)$/s.exec(assignment) ?? [];
      return path === undefined ? assignment : `${path}=${upgradeFieldValue(path, value, ids, scenario)}`;
    }),
    do: changes.value.do.map((text) => {
      const parsed = parseTimedCommand(text);
      if (!parsed.ok) return text;
      const { at, action } = parsed.value;
      return formatTimedCommand({ at, action: ids.command({ at, ...action }) });
    }),
  });
}

function upgradeTradeOff(
  { vary, point }: Viewpoint,
  ids: RealIdUpgrade,
  scenario: ScenarioDoc,
): Pick<Viewpoint, 'vary' | 'point'> {
  const request = vary === undefined ? null : parseVary(vary);
  const lists = request?.ok ? parseValueLists(request.value.over) : null;
  if (!request?.ok || !lists?.ok) return {};
  const { against } = request.value;
  const over = lists.value.map(({ path, values }, i) => {
    const upgraded = values.map((value) => upgradeFieldValue(path, value, ids, scenario));
    return upgraded.join() === values.join() ? (request.value.over[i] ?? '') : `${path}=${upgraded.join()}`;
  });
  // A point is named by its curve and its value in the first list, as in `own:store-3`.
  const [first] = lists.value;
  const upgradedPoint =
    first && point?.replace(/(?<=:).*/s, (value) => upgradeFieldValue(first.path, value, ids, scenario));
  return {
    vary: formatVary({ ...request.value, over, against: against && upgradeFlags(against, ids, scenario) }),
    ...(upgradedPoint !== undefined && { point: upgradedPoint }),
  };
}
