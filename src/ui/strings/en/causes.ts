/** The marks that show why the cluster waits. */
export const causes = {
  causes: {
    log: {
      of: (region: number, store: number) => `The log of Region ${region} on store ${store}`,
      entry: (index: number, name: string, state: string, isCommitted: boolean) =>
        `Entry ${index}, ${name}: ${state}${isCommitted ? ', committed' : ''}`,
      overwrote: (name: string) => `in place of ${name}`,
      states: { disk: 'on disk', memory: 'in memory', lost: 'lost', missing: 'missing' },
      committed: 'committed',
      term: (term: number) => `term ${term}`,
      termBegins: (term: number) => `term ${term} begins`,
      admin: 'admin',
    },
  },
} as const;
