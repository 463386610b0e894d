import type { Action, ActionKind } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { acceptsActions } from '../base/playable.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { isOneClickAction, type OfferedMenuAction } from './offer.ts';

/** The refusals that do not depend on an action's parameters. */
const OF_ANY_VALUES: ReadonlySet<RefusalStatement[0]> = new Set([
  'no.run-left',
  'no.bank',
  'no.streaming',
  'no.job-table',
  'no.captures',
  'no.downstream',
  'no.disaster',
  'no.upstream-left',
  'no.after-switchover',
  'no.both-directions',
  'no.in-bdr-mode',
  'no.recovery-demanded',
]);

const isDown = ({ health }: { readonly health: string }) => health === 'down';
const hasNamedTxn = ({ transactions }: Frame) =>
  transactions?.open.some(({ name }) => name !== null) === true;
const hasHaltedChangefeed = ({ changefeeds }: Frame) => changefeeds.some(({ state }) => state !== 'normal');

/** For the kinds of action that need something in a certain state: true if the run has such a thing. */
const HAS_TARGET: Partial<Record<ActionKind, (frame: Frame) => boolean>> = {
  restart: ({ processes }) => processes.some(isDown),
  restartAz: ({ processes }) => processes.some(isDown),
  resume: ({ processes }) => processes.some(({ health }) => health === 'paused'),
  cancelDeleteStore: ({ stores }) => stores.some(({ service }) => service === 'Offline'),
  removeOperator: ({ pd }) => pd.some(({ operators }) => operators.length > 0),
  resumeChangefeed: hasHaltedChangefeed,
  updateChangefeed: hasHaltedChangefeed,
  heal: ({ faults }) => faults.length > 0,
  read: ({ reads }) => reads !== null,
  setReads: ({ reads }) => reads !== null,
  txnUpdate: hasNamedTxn,
  txnCommit: hasNamedTxn,
  txnRollback: hasNamedTxn,
};

/** Returns why no action of this kind is possible, given that one example of it was refused; '' if another might be. */
function whyNoneOfKind(kind: ActionKind, refusal: RefusalStatement, frame: Frame): string {
  // Only one kind of sink needs the downstream cluster.
  const isOfSink = kind === 'createChangefeed' && refusal[0] === 'no.downstream';
  if (OF_ANY_VALUES.has(refusal[0]) && !isOfSink) return tell(refusal, namesOf(frame));
  return HAS_TARGET[kind]?.(frame) === false ? say.offers.noTarget : '';
}

export function actionToCheck(offer: OfferedMenuAction): Action {
  return isOneClickAction(offer) ? offer.action : offer.example;
}

/** Marks each menu action as impossible if the engine has refused it. `refusals` has the same order as `offers`. */
export function markRefusedActions<O extends OfferedMenuAction>(
  frame: Frame,
  offers: readonly O[],
  refusals: readonly (RefusalStatement | null)[],
): readonly O[] {
  return offers.map((offer, i) => {
    const refusal = acceptsActions(frame) ? refusals[i] : (['no.run-left'] as const);
    if (!refusal) return offer;
    const isAny = !isOneClickAction(offer) && offer.isAnyOfKind === true;
    return {
      ...offer,
      impossible: isAny ? whyNoneOfKind(offer.action.do, refusal, frame) : tell(refusal, namesOf(frame)),
    };
  });
}
