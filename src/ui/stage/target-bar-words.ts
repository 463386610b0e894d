import type { Cause } from '../../model/cause.ts';
import type { Frame } from '../../model/frame.ts';
import type { RecoveryReport } from '../../model/report.ts';
import { isCheckpointProvenWrong } from '../../model/proven-wrong.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvExtraLagUs } from '../../scenario/document/rawkv-lag.ts';
import {
  changefeedDeliveryOf,
  awaitsFirstCheckpoint,
  changefeedLagUs,
  lacksNoTransaction,
  missingOrLostLabel,
} from '../base/lookup.ts';
import { lateBacklogOf, waitsForTargetFault } from '../base/sink-trouble.ts';
import { asZoneOutage } from '../base/zone-outage.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import type { StageRowProps } from './stage-button.tsx';

/** Returns the target bar's text: the lag, or what a disaster has lost, an explanation of that value, and more if there is room. */
export function targetBarWords(
  {
    frame,
    scenario,
    changefeed,
    state,
  }: {
    frame: Frame;
    scenario: ScenarioDoc;
    changefeed: string | null;
    state?: Pick<ScenarioDoc, 'commands'>;
  },
  txns: StageRowProps['txns'],
): readonly [figure: string, meaning: string, more?: string] {
  const words = say.story.stage;
  const { recovery } = frame;
  const delivery = changefeedDeliveryOf(frame, changefeed);
  const lagUs = changefeedLagUs(frame, changefeed);
  if (delivery === undefined || lagUs === null) {
    if (recovery !== null) return lossWords(frame, recovery);
    if (delivery !== undefined)
      return [delivery.state === 'finished' ? words.finished : words.noChangefeed, ''];
    // At the very start of a run, the scenario's changefeeds have not been created yet.
    const isConfigured = scenario.cluster.changefeeds.some(({ id }) => id === changefeed);
    return isConfigured ? [words.starting, words.startingMeans] : [words.noChangefeed, ''];
  }
  const overtakenText = delivery.overtaken === undefined ? '' : words.overtakenKeys(delivery.overtaken);
  if (delivery.cause !== null) {
    const backlog = lateBacklogOf(frame, changefeed);
    const waits = backlog === undefined ? '' : say.backlog.waits(backlog.changes, backlog.trend);
    const cause = words.waitsFor(causeWords(delivery.cause, frame, state));
    if (waits !== '' && waitsForTargetFault(frame, changefeed))
      return [words.behind(lagUs), overtakenText + waits];
    return [words.behind(lagUs), overtakenText + cause, waits];
  }
  if (awaitsFirstCheckpoint(delivery)) return [words.starting, words.startingMeans];
  if (typeof txns?.atTarget === 'string') return [words.behind(lagUs), txns.atTarget];
  if (isCheckpointProvenWrong(frame.outcome, delivery))
    return [words.behind(lagUs), delivery.wrong > 0 ? words.wrongKeys(delivery.wrong) : overtakenText];
  if (overtakenText !== '') return [words.behind(lagUs), overtakenText];
  const { cachedUs, safeIntervalUs } = rawKvExtraLagUs(scenario);
  const isMostlyRawKv =
    Math.min(cachedUs, safeIntervalUs) >= US_PER_S && lagUs > cachedUs + safeIntervalUs / 2;
  return [words.behind(lagUs), isMostlyRawKv ? words.rawKvAdds(cachedUs, safeIntervalUs) : words.behindMeans];
}

function lossWords(frame: Frame, recovery: RecoveryReport): [string, string] {
  const words = say.story.stage;
  if (lacksNoTransaction(frame)) return [words.nothingLost, ''];
  return [
    words[missingOrLostLabel(recovery)](recovery.rpoMs * 1_000),
    words.lostMeans(recovery.lostTxns, recovery.tornTxns),
  ];
}

/** A cause names the one Region that holds the checkpoint back most, but the changefeed waits for every Region without a leader. */
function causeWords({ says }: Cause, frame: Frame, state?: Pick<ScenarioDoc, 'commands'>): string {
  const leaderlessCount = frame.regions.filter(({ leader }) => leader === 0).length;
  return says[0] === 'cause.no-leader' && leaderlessCount > 1
    ? say.story.stage.noLeaders(leaderlessCount)
    : tell(asZoneOutage(says, frame.at, frame, state?.commands ?? []), namesOf(frame));
}
