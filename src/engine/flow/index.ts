/**
 * Builds the sequence diagram of the messages that a command caused. The page's worker loads this module when the Messages tool is first
 * opened.
 */
export { isNewEventKind } from '../../model/words/log/index.ts';
export { messageSummarizer } from './content.ts';
export { buildMessageFlow, messageRecordingEndTime } from './flow.ts';
export { MessageFlowRecorder } from './recorder.ts';
