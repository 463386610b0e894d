/** English strings for the page's frame around the panes, and for its error messages. */

export const app = {
  name: 'Raftide',
  tagline: 'A TiKV and TiCDC simulator',
  pageTitle: (story: string) => (story === '' ? 'Raftide' : `${story} · Raftide`),
  home: 'Raftide, all stories',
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
    share: 'picture, film, file, embed',
  },
  colours: 'Colours',
  themeNames: { system: 'System', light: 'Light', dark: 'Dark', contrast: 'Contrast' },
  release: 'Release',
  stamp: 'Fingerprint',
  hunt: 'Find the failure',
  huntHere: 'Hunt for a failure in this scenario',
  backToHunt: 'Back to the hunt',
  inspect: 'Your cluster',
  layouts: 'Layouts',
  destinations: 'More to explore',
  builder: 'Cluster builder',
  editScenario: 'Edit this scenario',
  damage: 'Data damaged',
  causedAt: (moment: string) => `at ${moment}`,
  lostInDisaster: 'Data lost in the disaster',
  notJudged: 'Not fully judged',
  alerts: (count: number) => `${count} ${count === 1 ? 'alert' : 'alerts'}`,
  fingerprint: 'Fingerprint of everything that has happened: the same run gives the same one everywhere',
  rulesAreOff: (ids: readonly string[]) =>
    `${ids.length === 1 ? 'A rule is' : 'Rules are'} switched off in this run: ${ids.join(', ')}.`,
  rulesOff: (count: number) => `${count} switched off`,
  help: 'Keys and help',
  copyLink: 'Copy link',
  about: 'About',
  copiedLocal:
    'Link copied, but its address works only on this computer. To send the run, use Share, and save it as one HTML file.',
  copied: 'Link copied: this release of Raftide replays it exactly.',
  theme: {
    system: 'Colours: as the system',
    light: 'Colours: light',
    dark: 'Colours: dark',
    contrast: 'Colours: high contrast',
  },
  language: 'Language',
} as const;

export const live = {
  leads: (store: number, region: number) => `Store ${store} leads Region ${region}.`,
  noLeader: (region: number) => `Region ${region} has no leader: an election follows.`,
  violated: (check: string) => `Violated: ${check}.`,
  ended: (checks: string) => `The run has ended: ${checks}.`,
  moreLeaders: (count: number) => `${count} more changes of leaders.`,
  moreActions: (count: number) => `${count} more things done.`,
  more: (count: number) => `And ${count} more.`,
} as const;

export const link = {
  otherRelease: (theirs: string, ours: string, seconds: string | null) =>
    `This link was made with Raftide ${theirs}. In ${ours} the run ${seconds === null ? 'may differ' : `differs from about ${seconds} s on`}.`,
  toGet: (tag: string | null) =>
    `For the sender’s run, ${tag === null ? '' : `use the git tag ${tag} or the commit listed in docs/internals/releasing.md, or `}ask for it as an HTML file.`,
  isOld: (release: string) => `This is Raftide ${release}, an older release that is kept for its links.`,
  openIn: (release: string) => `Open in ${release}`,
  differs: (seconds: string) =>
    `This link was made with another version of the model: from ${seconds} s on, or a little earlier, the run differs from the one its sender saw.`,
  mayDiffer: 'This link was made with an earlier version: the run may differ from the one its sender saw.',
} as const;

export const errors = {
  engineStopped: 'the engine has stopped',
  badLink: (why: string) =>
    `This link cannot be opened: ${why.replace(/^link: /, '')}. Showing the default story.`,
  clipboard: 'The browser does not allow copying; here is the link:',
  troubles: {
    bug: {
      title: 'The simulator is wrong here',
      text: 'This is a mistake in Raftide, not in the simulated system. The link below leads to the same moment.',
    },
    unfetched: {
      title: 'A part of the page did not arrive',
      text: 'The server cannot be reached, or it has a newer Raftide by now. Load the page again when the server answers. Your run is kept.',
    },
    ended: {
      title: 'The browser has ended the simulation',
      text: 'Browsers do that when memory is short. Your run is kept, with all that you did.',
    },
  },
  part: {
    title: (name: string) => `${name} could not be shown`,
    text: 'This is a mistake in Raftide. Your run and anything that you pasted are kept.',
    page: 'The page',
    screen: 'This screen',
    dialog: 'This dialog',
    retry: 'Try again',
    leave: 'Back to the run',
  },
  crashReload: 'Load the page again',
  crashCopy: 'Copy the link that reproduces it',
  crashRestart: 'Start again',
  crashRestartAt: (moment: string) => `Restart at ${moment}`,
  close: 'Close',
  ignored: (names: string) => `The link has parts that this version cannot read: ${names}.`,
  secretsDropped: (fields: string) =>
    `A password, key or token was removed from ${fields}, since links are shared. Change it if others have this link or file.`,
  unknownTime: (text: string) => `${text} is not a moment such as 12.5s`,
  unlinked:
    'This run is too large for a link, so its address works only in this tab. Share can save it as a file.',
  unlinkedElsewhere:
    'its run is too large for a link, and is kept only in the tab that had it; open its file instead',
  notKept: 'The browser has no room to keep this run. Save it as a file under Share before you leave.',
  stepsLost: 'The run is back, but the browser has not kept its steps for Undo and Redo.',
  notReady: 'nothing is loaded yet',
  unknownSpec: 'expected the id of a story, a link, or a scenario document',
} as const;
