import { VIEW_NAMES } from '../../state/views.ts';

/** The frame around the views, and what is said when something went wrong. */
export const shell = {
  app: {
    name: 'Raftide',
    pageTitle: (story: string) => `${story} · Raftide`,
    home: 'Raftide, all stories',
    version: '0.1.0',
    loading: 'Building the cluster …',
    working: 'Replaying the run …',
  },
  header: {
    huntHere: 'Hunt for a failure in this scenario',
    backToHunt: 'Back to the hunt',
    inspect: 'Your cluster',
    newScenario: 'New scenario',
    editScenario: 'Edit this scenario',
    checksHold: (count: number) => `${count} ${count === 1 ? 'check holds' : 'checks hold'}`,
    checksBroken: (count: number) => `${count} ${count === 1 ? 'check' : 'checks'} violated`,
    damage: 'Data damaged by choice',
    notJudged: 'Not fully judged',
    alerts: (count: number) => `${count} ${count === 1 ? 'alert' : 'alerts'}`,
    evaluations: (words: string) => `${words} evaluations`,
    fingerprint: 'Fingerprint of everything that has happened: the same run gives the same one everywhere',
    rules: 'Rules',
    rulesOff: (count: number) => `${count} switched off`,
    palette: 'Commands',
    help: 'Keys and help',
    copyLink: 'Copy link',
    copied: 'Link copied: it replays exactly this run, at this moment.',
    theme: {
      system: 'Colours: as the system',
      light: 'Colours: light',
      dark: 'Colours: dark',
      contrast: 'Colours: high contrast',
    },
    language: 'Language',
  },
  views: {
    ...VIEW_NAMES,
    splitter: {
      stage: 'Width of the large view',
      charts: 'Size of the charts',
      tide: 'Height of the tide',
    },
    splitterHint: 'Drag, or use the arrow keys; a double click or Enter puts it back',
    resetLayout: 'Put all views back to their sizes',
    stage: 'Large view',
    captures: 'Captures',
    timeline: 'Timeline',
    tabs: 'Views',
    details: 'Details',
  },
  live: {
    leads: (store: number, region: number) => `Store ${store} leads Region ${region}.`,
    noLeader: (region: number) => `Region ${region} has no leader: an election follows.`,
    violated: (check: string) => `Violated: ${check}.`,
    ended: (checks: string) => `The run has ended: ${checks}.`,
    moreLeaders: (count: number) => `${count} more changes of leaders.`,
    moreActions: (count: number) => `${count} more things done.`,
    more: (count: number) => `And ${count} more.`,
  },
  link: {
    differs: (seconds: string) =>
      `This link was made with another version of the model: from ${seconds} s on, or a little earlier, the run differs from the one its sender saw.`,
    mayDiffer: 'This link was made with an earlier version: the run may differ from the one its sender saw.',
  },
  errors: {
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
    crashReload: 'Load the page again',
    crashCopy: 'Copy the link that reproduces it',
    crashRestart: 'Start again',
    crashRestartAt: (moment: string) => `Restart at ${moment}`,
    close: 'Close',
    ignored: (names: string) => `The link has parts that this version cannot read: ${names}.`,
    secretsDropped: (fields: string) =>
      `A password, key or token was removed from ${fields}, since links are shared. Change it if others have this link or file.`,
    unknownTime: (text: string) => `${text} is not a moment such as 12.5s`,
    notReady: 'nothing is loaded yet',
    unknownSpec: 'expected the id of a story, a link, or a scenario document',
  },
} as const;
