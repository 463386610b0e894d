import { triesWordsEn } from '../../../model/words/tries.ts';

/** English strings for the tries. */
export const triesEn = {
  ...triesWordsEn,
  empty:
    'Act on the cluster, then go back and try another action. They are ranked here, beside doing nothing.',
  next: (at: string) => `Act again at ${at} to add a try.`,
  then: (names: readonly string[]) => names.join(', then '),
  plotted: { lag: 'Lag', latency: 'Slowest write', repair: 'Regions short of a replica' },
  at: (action: string, time: string) => `${action} at ${time}`,
  incident: {
    is: (parts: string) => `Incident: ${parts}`,
    none: 'No incident',
    explained: 'Usual is what the same run does without the incident. Routine commands happen there too.',
    ruleOff: (rule: string) => `switch off ${rule}`,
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
  save: 'Save as a page',
  link: 'Copy link',
  open: (name: string) => `Play “${name}”`,
  rename: (name: string) => `Rename “${name}”`,
  remove: (name: string) => `Remove “${name}”`,
  name: 'Name of the try',
  page: {
    incident: 'The incident',
    setting: (timers: string, seed: number) => `${timers}, seed ${seed}. This happens in every try:`,
    noCommands: (timers: string, seed: number) => `${timers}, seed ${seed}. The scenario has no commands.`,
    tries: 'The tries',
    limits: 'The limits of the model',
    limitTexts: [
      'These figures come from Raftide, a simulator of a TiKV-like system. They were not measured on a cluster.',
      'The simulated cluster holds little data, so a time mostly reflects timers and limits. A real scan or snapshot takes longer.',
      'Each try is one run with one seed. A lead that may rest on a random election timeout counts only if it recurs.',
      'All is usual again when the lag, the latency and the rate of writes are close to those of the same run without the incident, and stay so for three election timeouts.',
    ],
    link: 'Open these tries in Raftide',
  },
};

export type TriesStrings = typeof triesEn;
