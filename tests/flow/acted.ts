import { must } from '../../src/base/assert.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import {
  buildMessageFlow,
  messageRecordingEndTime,
  MessageFlowRecorder,
} from '../../src/engine/flow/index.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import type { Action } from '../../src/model/command.ts';
import type { MessageFlow, MessageFlowArrow } from '../../src/model/flow.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { publishedDesignOf } from '../../src/scenario/library/design-of.ts';
import { actionButtonVerbsByPlace, storyNeedsTestWrite } from '../../src/ui/actions/action-button-verbs.ts';
import { describeLastAction } from '../../src/ui/messages/flow/action.ts';
import { buildFlowDiagram } from '../../src/ui/messages/flow/columns.ts';
import { commandEpisodeAt, groupCommandsIntoEpisodes } from '../../src/ui/narration/episode.ts';
import type { ActionButtonVerb } from '../../src/ui/narration/verbs.ts';
import { latestUserWriteAt } from '../../src/ui/narration/write-steps.ts';
import { createUiStore } from '../../src/ui/state/store.ts';
import { engineOf } from '../figures/moment.ts';

/** Clicks in a story at a moment, and plays on for `forUs`. */
export function acted(
  story: ScenarioDoc,
  at: SimTime,
  choose: (engine: EngineCore) => readonly Action[],
  forUs: number,
) {
  const engine = engineOf(story);
  engine.advance(at, Infinity, true);
  for (const action of choose(engine))
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
  engine.advance(at + forUs, Infinity, true);
  return engine;
}

/** The buttons that the page shows at the engine's moment, with those of its More menu. */
export function buttonsOf(engine: EngineCore): readonly ActionButtonVerb[] {
  const { doc: scenario } = engine;
  const state = createUiStore({ scenario, frame: engine.frame(), commands: scenario.commands }).getState();
  const { shown, more } = actionButtonVerbsByPlace(state, undefined);
  return [...shown, ...more];
}

/** Clicks a button as the page does, and plays on for `forUs`. False if the button is disabled. */
export function clickButton(engine: EngineCore, id: string, forUs: number): boolean {
  const verb = must(
    buttonsOf(engine).find((each) => each.id === id),
    id,
  );
  if (verb.action === null) return false;
  const sendsTestWrite = storyNeedsTestWrite(createUiStore({ scenario: engine.doc }).getState());
  for (const action of [verb.action, ...(verb.also ?? [])])
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always', sendsTestWrite });
  engine.advance(engine.at + forUs, Infinity, true);
  return true;
}

/** What Messages has of the last action before the playhead, without a page or a worker. Null if its sentence has no steps. */
export function flowAt(engine: EngineCore, story: ScenarioDoc) {
  const { doc: scenario, at: now } = engine;
  const episodes = groupCommandsIntoEpisodes(story, scenario, scenario.commands, 0);
  const episode = must(commandEpisodeAt(episodes, now), 'an episode');
  const write = latestUserWriteAt(episodes, now);
  const follower = write && engine.followCommand(write);
  while (follower?.advance(now, 10_000) === false);
  const experiment = engine.experiment(episode.spec);
  // Past its close it would only run further pairs, on which no step depends.
  while (!experiment.advance(now, 1_000) && experiment.view(now).closedAt === null);
  const moment = { frame: engine.frame(), now, marks: engine.marks(), design: publishedDesignOf(scenario) };
  const action = describeLastAction(episode, experiment.view(now), {
    isDurable: true,
    ...moment,
    ownWrite: follower?.followed ?? null,
  });
  if (action === null) return null;
  const recorder = new MessageFlowRecorder(engine.copyAt(action.spec.from - 1));
  while (!recorder.advance(messageRecordingEndTime(action.spec), 10_000));
  const flow = buildMessageFlow(action.spec, recorder.recording);
  return { action, flow, diagram: buildFlowDiagram(action, flow) };
}

/** Messages that are named responses, but are pushed on a stream without a request: PD's orders, etcd's events and a capture's reports. */
const PUSHED = ['RegionHeartbeatResponse', 'WatchResponse', 'MsgHeartbeatResponse'];

/** Returns the replies in a sequence diagram that have no earlier request, matched by the messages' real names. */
export function unaskedIn({ arrows }: MessageFlow): string[] {
  const stemOf = (name: string) =>
    name.replace(/(Resp|Response|Request)$/, '').replace('Broadcast', 'Append');
  const asksFor = (reply: MessageFlowArrow, { from, to, at, content: { name } }: MessageFlowArrow) =>
    // An entry that a replication agent forwarded is acknowledged to the leader, and not to its sender.
    (from === reply.to || stemOf(name) === 'MsgAppend') &&
    to === reply.from &&
    at < reply.at &&
    name !== reply.content.name &&
    stemOf(name) === stemOf(reply.content.name);
  return arrows
    .filter(({ content: { name } }) => /Resp(onse)?$/.test(name) && !PUSHED.includes(name))
    .filter((reply) => !arrows.some((request) => asksFor(reply, request)))
    .map(({ at, from, to, content }) => `${content.name} from ${from} to ${to} at ${at}`);
}
