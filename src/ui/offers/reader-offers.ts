import type { ActionOf } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { ReadClientRow } from '../../model/read-rows.ts';
import { REPLICA_READS } from '../../model/reads.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerFormAction, offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

/** Returns the menu actions that switch each read client to another read mode, or make it read once. */
export function offeredReadClientActions(frame: Frame): readonly OfferedMenuAction[] {
  const { readers = [], roundUs = 0 } = frame.reads ?? {};
  // Two staleness values: one too recent for the safe ts, and one that the safe ts has passed.
  const [recentUs, pastUs] =
    roundUs > 2 * US_PER_S ? [5 * US_PER_S, 2.25 * roundUs] : [200 * US_PER_MS, 5 * US_PER_S];
  const hasLearners = frame.peers.some(({ learner }) => learner);
  return readers.flatMap((reader) => {
    const { offers: words, names, stale } = say.reads;
    const targetRefs = [refTo.process(reader.process)];
    const to = (name: string, change: Change) => {
      const already = isSo(reader, change) ? words.already : '';
      const action = { do: 'setReads', reader: reader.id, ...change } as const;
      return {
        ...offerOneClickAction('reads', action, words.change(reader.id, name), targetRefs, already),
        detail: name,
      };
    };
    const staleReadOffer = (us: number, isBounded: boolean) =>
      to(stale(us, isBounded), {
        replicaRead: 'closest-replicas',
        stalenessUs: Math.round(us),
        bounded: isBounded ? 'yes' : 'no',
      });
    const formOffer = (
      example: ActionOf['setReads' | 'read'],
      asks: 'stalenessUs' | 'key',
      name: string,
    ) => ({
      ...offerFormAction(
        'reads',
        { do: example.do, reader: reader.id },
        asks,
        words.change(reader.id, name),
        targetRefs,
        example,
      ),
      detail: name,
    });
    return [
      ...REPLICA_READS.filter((way) => way !== 'learner' || hasLearners).map((replicaRead) =>
        to(names[replicaRead], { replicaRead, stalenessUs: 0, bounded: 'no' }),
      ),
      staleReadOffer(recentUs, false),
      staleReadOffer(pastUs, false),
      staleReadOffer(pastUs, true),
      formOffer({ do: 'setReads', reader: reader.id, stalenessUs: 0 }, 'stalenessUs', words.otherMoment),
      formOffer({ do: 'read', reader: reader.id, key: 't1_r0' }, 'key', words.once),
    ];
  });
}

type Change = Required<Omit<ActionOf['setReads'], 'do' | 'reader'>>;

function isSo(reader: ReadClientRow, { replicaRead, stalenessUs, bounded }: Change): boolean {
  return (
    reader.replicaRead === replicaRead &&
    reader.stalenessUs === stalenessUs &&
    reader.bounded === (bounded === 'yes')
  );
}
