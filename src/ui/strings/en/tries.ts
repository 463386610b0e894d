import { triesWordsEn } from '../../../model/words/tries.ts';

/** English strings for the comparison of remedies in the What if? tab. */
export const triesEn = {
  ...triesWordsEn,
  empty:
    'Act on the cluster, then go back and try another action. They are ranked here, beside doing nothing.',
  next: (at: string) => `Act again at ${at} to add a try.`,
  then: (names: readonly string[]) => names.join(', then '),
  at: (action: string, time: string) => `${action} at ${time}`,
  incident: {
    explained: 'Usual is what the same run does without the incident. Routine commands happen there too.',
    roles: { incident: 'Incident', routine: 'Routine', remedy: 'Remedy' },
  },
  figure: (plotted: string) => `${plotted} over time, one curve for each try`,
  working: (percent: number) => `Playing the tries: ${percent} %`,
  cancelled: 'Not all tries have been played.',
  search: 'Search for remedies',
  searchAll: 'Try them too',
  soFar: (name: string) => `So far, ${name} leads.`,
  copy: 'Copy',
  copied: 'The runbook was copied.',
  replaced: 'The earlier tries were replaced. Undo brings them back.',
  resume: 'Play the rest',
  span: (from: string, to: string) => `From ${from} to ${to}.`,
  longer: 'Play longer',
  save: { html: 'Save as a page', markdown: 'Save as Markdown' },
  link: 'Copy link',
  open: (name: string) => `Play “${name}”`,
  rename: (name: string) => `Rename “${name}”`,
  remove: (name: string) => `Remove “${name}”`,
  name: 'Name of the try',
};

export type TriesStrings = typeof triesEn;
