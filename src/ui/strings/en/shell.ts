import type { RegionId, StoreId } from '../../../model/ids.ts';

/** English strings for the page's frame around the panes, and for its error messages. */

export const app = {
  name: 'Raftide',
  tagline: 'A TiKV and TiCDC simulator',
  pageTitle: (story: string) => (story === '' ? 'Raftide' : `${story} · Raftide`),
  home: 'Raftide, all scenarios',
  loading: 'Building the cluster …',
  working: 'Replaying the run …',
} as const;

export const header = {
  find: 'Find an action',
  edit: 'Edit',
  share: 'Share',
  menu: 'Menu',
  lessons: 'Lessons',
  explain: 'Explain this screen',
  explainTakes: '1 min',
  hints: {
    edit: 'zones, load, faults',
    inspect: 'paste pd-ctl output',
    layouts: 'every failure, side by side',
    share: 'image, video, file, embed',
  },
  colours: 'Theme',
  themeNames: { system: 'System', light: 'Light', dark: 'Dark', contrast: 'Contrast' },
  release: 'Release',
  stamp: 'Fingerprint',
  hunt: 'Find the failure',
  huntHere: 'Hunt for a failure in this scenario',
  backToHunt: 'Back to the hunt',
  inspect: 'Your cluster',
  layouts: 'Topologies',
  destinations: 'More to explore',
  builder: 'Cluster builder',
  editScenario: 'Edit this scenario',
  damage: 'Data corrupted',
  causedAt: (moment: string) => `at ${moment}`,
  lostInDisaster: 'Data lost in the disaster',
  notJudged: 'Not fully checked',
  alerts: (count: number) => `${count} ${count === 1 ? 'alert' : 'alerts'}`,
  fingerprint: 'A hash of all events so far. The same run has the same fingerprint on every machine',
  rulesAreOff: (ids: readonly string[]) =>
    `${ids.length === 1 ? 'A safety rule is' : 'Safety rules are'} disabled in this run: ${ids.join(', ')}.`,
  rulesOff: (count: number) => `${count} disabled`,
  help: 'Shortcuts and help',
  copyLink: 'Copy link',
  about: 'About',
  copiedLocal:
    'Link copied, but it works only on this computer. To send the run to someone, use Share and save it as one HTML file.',
  copied: 'Link copied: this release of Raftide replays it exactly.',
  theme: {
    system: 'Theme: system',
    light: 'Theme: light',
    dark: 'Theme: dark',
    contrast: 'Theme: high contrast',
  },
  language: 'Language',
} as const;

export const live = {
  leads: (store: StoreId, region: RegionId) => `Store ${store} is now the leader of Region ${region}.`,
  noLeader: (region: RegionId) => `Region ${region} has no leader and is waiting for an election.`,
  violated: (check: string) => `Violated: ${check}.`,
  ended: (checks: string) => `The run has ended: ${checks}.`,
  moreLeaders: (count: number) => `${count} more leader changes.`,
  moreActions: (count: number) => `${count} more actions.`,
  more: (count: number) => `And ${count} more.`,
} as const;

export const link = {
  otherRelease: (theirs: string, ours: string, seconds: string | null) =>
    `This link was made with Raftide ${theirs}. In ${ours} the run ${seconds === null ? 'may differ' : `differs from about ${seconds} s on`}.`,
  toGet: (tag: string | null) =>
    `To see the original run, ${tag === null ? '' : `use the git tag ${tag} or the commit listed in docs/internals/releasing.md, or `}ask for it as an HTML file.`,
  isOld: (release: string) =>
    `This is Raftide ${release}, an older release that is kept so that its links still work.`,
  openIn: (release: string) => `Open in ${release}`,
  differs: (seconds: string) =>
    `This link was made with another version of the model. The run differs from the original starting at about ${seconds} s.`,
  mayDiffer: 'This link was made with an earlier version, so the run may differ from the original.',
} as const;

export const errors = {
  engineStopped: 'the engine has stopped',
  badLink: (why: string) =>
    `This link cannot be opened: ${why.replace(/^link: /, '')}. Showing the default scenario.`,
  clipboard: 'The browser blocked clipboard access. Copy the link from here:',
  troubles: {
    bug: {
      title: 'The simulator hit an internal error',
      text: 'This is a bug in Raftide, not in the simulated system. The link below reproduces it.',
    },
    unfetched: {
      title: 'Part of the page failed to load',
      text: 'The server is unreachable, or Raftide has been updated. Reload the page when the server is available. Your run has been saved.',
    },
    ended: {
      title: 'The browser stopped the simulation',
      text: 'This can happen when memory is low. Your run and your actions have been saved.',
    },
  },
  part: {
    title: (name: string) => `${name} could not be shown`,
    text: 'This is a bug in Raftide. Your run and any pasted output have not been lost.',
    page: 'The page',
    screen: 'This screen',
    dialog: 'This dialog',
    retry: 'Try again',
    leave: 'Back to the run',
  },
  crashReload: 'Reload the page',
  crashCopy: 'Copy the link that reproduces it',
  crashRestart: 'Start again',
  crashRestartAt: (moment: string) => `Restart at ${moment}`,
  close: 'Close',
  ignored: (names: string) => `This version cannot read parts of the link: ${names}.`,
  secretsDropped: (fields: string) =>
    `A password, key or token was removed from ${fields}, since links are shared. Change it if others have this link or file.`,
  unknownTime: (text: string) => `${text} is not a valid time; expected a value such as 12.5s`,
  unlinked:
    'This run is too large for a link, so its address works only in this tab. Use Share to save it as a file.',
  unlinkedElsewhere:
    'its run is too large for a link, and exists only in the original tab; open the scenario file instead',
  notKept:
    'Browser storage is full, so this run cannot be saved. Use Share to save it as a file before you leave.',
  stepsLost: 'The run was restored, but its undo history was lost.',
  notReady: 'nothing is loaded yet',
  unknownSpec: 'expected a scenario ID, a link, or a scenario document',
} as const;
