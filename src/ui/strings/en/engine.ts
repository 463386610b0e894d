import { formatTs } from '../../../model/ts.ts';
import { versionWords } from '../../../model/words/clients.ts';
import { english } from '../../../model/words/index.ts';

/** What the engine says, in the page's English. Scripts rely on the wording of `english`, so the page's own wording is here. */
export const engineEn: typeof english = {
  ...english,
  ...versionWords(formatTs),
  'inspect.label': (id) => (id === 'nothingToDo' ? 'idle PD schedulers' : english['inspect.label'](id)),
};
