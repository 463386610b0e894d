import type { ProcessId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction } from './declaration.ts';

/** Actions that make a leader elected through etcd resign: the TiCDC owner or the PD leader. */
export const ELECTION_ACTIONS = {
  resignOwner: declareAction({
    words: 'Make the TiCDC owner resign.',
    params: {},
    says: () => ['do.resign-owner'],
    example: 'resignOwner',
    source: 'tiflow: cdc/api/v1/api.go',
  }),
  resignPd: declareAction({
    words: 'Make the PD leader resign.',
    params: {},
    says: () => ['do.resign-pd-leader'],
    example: 'resignPd',
    source: 'pd: tools/pd-ctl/pdctl/command/member_command.go',
  }),
};

export type ElectionActionSentences = {
  'do.resign-owner': [];
  'do.resign-pd-leader': [];
  'do.resign-pd-member': [leader: ProcessId];
};

export const electionActionWords: TranslationsFor<ElectionActionSentences> = {
  'do.resign-owner': 'make the TiCDC owner resign',
  'do.resign-pd-leader': 'make the PD leader resign',
  'do.resign-pd-member': (leader) => (n) => `make ${n.process(leader)} resign as PD leader`,
};
