import { fieldText, variableFieldsOf } from '../../scenario/trade-off/fields.ts';
import { proposedRequest } from '../../scenario/trade-off/proposed-request.ts';
import { formatVary } from '../../scenario/trade-off/request.ts';
import { nameOfField } from '../narration/field-name.ts';
import { openTradeOffPlot } from '../state/open-trade-off.ts';
import type { Page } from '../state/page.ts';
import { isTradeOffPlotAvailable } from '../state/trade-off.ts';
import { formStrings } from './form/fields.ts';
import { presentValueOf } from './form/present-value.ts';
import type { CommandPaletteRow } from './palette-rows.ts';

/**
 * Returns a palette row for each setting. A row opens the form that changes the setting during the run or, if the setting cannot change
 * then, the trade-off chart over its values.
 */
export function paletteRowsForSettings(page: Page): CommandPaletteRow[] {
  const { store } = page;
  const { scenario, frame } = store.getState();
  if (scenario === null || frame === null) return [];
  const words = formStrings().settings;
  return variableFieldsOf(scenario).flatMap((field): CommandPaletteRow | [] => {
    const { path, online } = field;
    const name = nameOfField(scenario, path);
    const row = { group: 'settings', impossible: '', setting: { field, name } } as const;
    if (online !== undefined)
      return {
        ...row,
        words: words.change(online.name),
        hint: presentValueOf(online, scenario, frame)?.words ?? '',
        run: () => store.setState({ paletteOpen: false, asking: { action: online, asks: 'value' } }),
      };
    if (path.startsWith('commands.') || !isTradeOffPlotAvailable(store.getState())) return [];
    return {
      ...row,
      words: words.vary(name || path.replace(/^config\./, '')),
      searchWords: path,
      hint: words.now(fieldText(path, field.value)),
      run: () => {
        store.setState({ paletteOpen: false });
        openTradeOffPlot(page, { vary: formatVary(proposedRequest(scenario, field)) }).catch(page.crashed);
      },
    };
  });
}
