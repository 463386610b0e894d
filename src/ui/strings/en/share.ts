/** English strings about links and files that appear outside the Share dialog. */
export const share = {
  open: 'Share and save',
  notJson: (name: string, why: string) => `${name} is not a scenario document: ${why}`,
  tooLarge: (name: string) => `${name} is larger than a scenario document can be (4 MB)`,
  dropHere: 'Drop a scenario, output of pd-ctl, or a log',
  openHere: 'Open in Raftide',
} as const;
