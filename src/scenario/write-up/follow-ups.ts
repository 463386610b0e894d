import type { FollowUp, Postmortem } from '../../model/postmortem.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import { describePrice } from '../../model/words/tries.ts';
import type { Phrases } from './phrases.ts';

/** Returns one instruction for each thing that is still in force at the end of the run. */
export function followUpTextsOf({ followUps }: Postmortem, say: Phrases): string[] {
  return followUps.map((followUp) => capitalized(followUpTextOf(followUp, say)));
}

function followUpTextOf(followUp: FollowUp, say: Phrases): string {
  const words = say.words.followUps;
  const { tries } = say.source.language;
  switch (followUp.is) {
    case 'fault':
    case 'panicked':
    case 'command':
    case 'blocked':
      return words[followUp.is](say.tell(followUp.says));
    case 'stopped':
      return words.stopped[followUp.state](
        say.processes(followUp.processes),
        followUp.processes.length,
        say.names.bareZone(followUp.zone),
      );
    case 'upstream-lost':
    case 'verify-data':
      return words[followUp.is];
    case 'paused-changefeed':
      return words.pausedChangefeed(followUp.changefeed);
    case 'short':
      return say.sentences([
        words.short(say.words.regions(followUp.regions), followUp.predatesIncident),
        followUp.obstacle && tries.repairStuck(say.tell(followUp.obstacle)),
      ]);
    case 'zone-risk':
      return words.zoneRisk(say.words.regions(followUp.regions));
    case 'evicted':
      return words.evicted(followUp.store, followUp.canRollBack);
    case 'scale-in':
      return words.scaleIn(say.stores(followUp.stores), followUp.obstacle && say.tell(followUp.obstacle));
    case 'lost-to-gc':
      return tries.lostToGc(followUp.changefeed);
    case 'side-effect': {
      const { price } = followUp;
      return words[price.is === 'dropped' || price.is === 'added' ? 'permanent' : 'rollBack'](
        describePrice(price, say.tries),
      );
    }
    case 'slower': {
      const { figure, subject, a, b } = followUp.effect;
      return words.slower(figure === 'latency' ? null : subject, say.durationMs(b), say.durationMs(a));
    }
    case 'not-carried-out':
      return say.tell(followUp.says);
    case 'rule-off':
      return words.ruleOff(followUp.rule);
  }
}
