import { triesWordsEn } from '../../../model/words/tries.ts';

/** English strings for the comparison of remedies in the What if? tab. */
export const triesEn = {
  ...triesWordsEn,
  empty:
    'Apply a mitigation, then go back and try another. They are ranked here and compared with doing nothing.',
  next: (at: string) => `Take another action at ${at} to add a mitigation.`,
  at: (action: string, time: string) => `${action} at ${time}`,
  incident: {
    title: (parts: string) => `Incident: ${parts}`,
    none: 'No incident',
    ruleOff: (rule: string) => `disable ${rule}`,
    explained:
      'Recovery is measured against the same run without the incident. Routine commands also run there.',
    roles: { incident: 'Incident', routine: 'Routine', remedy: 'Mitigation' },
  },
  figure: (plotted: string) => `${plotted} over time, one curve per mitigation`,
  working: (percent: number) => `Simulating mitigations: ${percent}%`,
  cancelled: 'Some mitigations have not been simulated.',
  search: 'Search for mitigations',
  searchAll: 'Try them too',
  soFar: (name: string) => `Best so far: ${name}.`,
  copy: 'Copy',
  copied: 'The runbook was copied.',
  replaced: 'The previous mitigations were replaced. Use Undo to restore them.',
  resume: 'Run the rest',
  span: (to: string) => `The runs end at ${to}.`,
  longer: 'Run longer',
  link: 'Copy link',
  open: (name: string) => `Play “${name}”`,
  rename: (name: string) => `Rename “${name}”`,
  remove: (name: string) => `Remove “${name}”`,
  name: 'Mitigation name',
};

export type TriesStrings = typeof triesEn;
