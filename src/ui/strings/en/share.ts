/** English strings about links and files that appear outside the Share dialog. */
export const share = {
  open: 'Share and save',
  notJson: (name: string, why: string) => `${name} is not a scenario document: ${why}`,
  tooLarge: (name: string) => `${name} exceeds the 4 MB limit for a scenario document`,
  dropHere: 'Drop a scenario file, pd-ctl output or a log',
  openHere: 'Open in Raftide',
} as const;
