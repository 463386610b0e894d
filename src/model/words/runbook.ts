/** The English strings of a runbook: its headings, and the notes between its commands. */
export const runbookWordsEn = {
  headings: { steps: 'Do this:', check: 'See that it worked:', undo: 'Take it back:' },
  wait: (time: string) => `Wait ${time}.`,
  lacks: (system: string, action: string) => `${system} has no command for “${action}”.`,
  unknown: (action: string) => `Raftide knows no real command for “${action}”.`,
  startByHand: (process: string) => `Start ${process} with its own tools.`,
  killByHand: (process: string) => `Kill ${process} with its own tools.`,
  keepsDown: 'systemd would start it again after 15 s, so stop it too.',
  noteValue: 'Note the present value.',
  eachStore: 'Repeat this for each store.',
  editRules: (zone: string, where: 'in' | 'out' | 'any') =>
    `Edit rules.json: ${where === 'any' ? `drop the rule for leaders in ${zone}` : `keep leaders ${where === 'in' ? 'in' : 'out of'} ${zone}`}. Keep all other rules, since saving replaces them.`,
  editSpans:
    'In the [scheduler] section of its config, set enable-table-across-nodes = true, and region-threshold below the table’s count of Regions.',
  topology: (section: string, zone: string) => `The file lists one new machine in ${zone}, under ${section}.`,
  irreversible: 'This cannot be taken back.',
  nothingToUndo: 'Nothing is left to take back.',
  expect: {
    noLeaders: 'Its leader_count falls to 0.',
    leadersReturn: 'The evict-leader-scheduler no longer lists the store.',
    leadersMove: 'Each store’s leader_count follows the rule.',
    emptied: 'Its region_count falls to 0, and its state becomes Tombstone.',
    storeUp: 'Its state is Up.',
    filled: 'The new store is Up, and its region_count grows.',
    recovered: 'The last stage says that the unsafe recovery has finished.',
    newLeader: 'Another member is the leader.',
    newOwner: 'Another capture is the owner.',
    drained: 'The capture has no table left.',
    joined: 'The new capture is listed.',
    advances: 'Its state is normal, and its checkpoint keeps up with the clock.',
    stopped: 'Its state is stopped.',
    up: 'Its status is Up.',
    down: 'Its status is Down.',
    value: 'It shows the new value.',
    gone: 'It is no longer listed.',
    overall: 'The lag and the latency of writes are usual again.',
  },
};

export type RunbookWords = typeof runbookWordsEn;
