import { formatShortTs } from '../../../model/ts.ts';
import { keyVersionAnswerTexts } from '../../../model/words/clients.ts';
import { english } from '../../../model/words/index.ts';

/**
 * The English text of the engine's messages as the page shows it. Scripts rely on the wording of `english`, so the page's overrides are
 * here.
 */
export const engineEn: typeof english = {
  ...english,
  ...keyVersionAnswerTexts(formatShortTs),
  'inspect.label': (id) => (id === 'nothingToDo' ? 'idle PD schedulers' : english['inspect.label'](id)),
};
