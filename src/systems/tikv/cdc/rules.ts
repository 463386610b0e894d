import type { RuleSet } from '../../../model/config.ts';
import { ruleFlags, type RuleFlags } from '../../../model/rule-flags.ts';

export const CDC_RULES = {
  fifoEndpoint: 'R-FIFO-ENDPOINT',
  checkLeader: 'R-CHECK-LEADER',
  checkEpoch: 'R-CHECK-EPOCH',
  rtsHonourDiscard: 'R-RTS-HONOUR-DISCARD',
  earlyQuorum: 'R-EARLY-QUORUM',
  globalMinLock: 'R-GLOBAL-MIN-LOCK',
  noRtsBeforeInit: 'R-NO-RTS-BEFORE-INIT',
  snapshotAtomic: 'R-SNAPSHOT-ATOMIC',
  observeId: 'R-OBSERVE-ID',
  noEventAfterError: 'R-NO-EVENT-AFTER-ERROR',
  epochEvent: 'R-EPOCH-EVENT',
  destroyEvent: 'R-DESTROY-EVENT',
  keepObserving: 'R-KEEP-OBSERVING',
  congestion: 'R-CONGESTION',
  trackLocks: 'R-TXN-TRACK-LOCKS',
  scanLocks: 'R-TXN-SCAN-LOCKS',
  onePc: 'R-CDC-ONE-PC',
  oldValue: 'R-CDC-OLD-VALUE',
};

export type CdcRules = RuleFlags<typeof CDC_RULES>;

export const cdcRules = (rules: RuleSet): CdcRules =>
  ruleFlags(rules, CDC_RULES, [CDC_RULES.rtsHonourDiscard]);
