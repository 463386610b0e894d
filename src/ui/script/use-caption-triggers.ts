import { useEffect, useState } from 'react';
import { fail, type Result } from '../../base/result.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { useNames } from '../state/use-names.ts';
import {
  captionAnchorsAtPlayhead,
  type CaptionAnchor,
  type CaptionTrigger,
  type NoAnchorReason,
} from './authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, eventLogText } from '../strings/index.ts';

export interface CaptionTriggerOption extends CaptionTrigger {
  readonly words: string;
}

export interface CaptionTriggerOptions {
  /** The option that binds a caption to the playhead's time. */
  readonly moment: CaptionTriggerOption;
  readonly events: readonly CaptionTriggerOption[];
  /** Why there is no event to bind a caption to; null if there are some. */
  readonly whyNot: NoAnchorReason | null;
}

/** Returns the time and the events to which a caption can be bound at the playhead. Events are looked up only while the run is paused. */
export function useCaptionTriggerOptions(): CaptionTriggerOptions {
  const names = useNames();
  const { engine, store } = usePage();
  const { at, isMoving, selection, commands } = useUi((state) => ({
    at: Math.floor(state.shownAt),
    isMoving: state.playing || state.shown === null,
    selection: state.selection,
    commands: state.commands,
  }));
  const [anchors, setAnchors] = useState<Result<readonly CaptionAnchor[], NoAnchorReason>>(
    fail('unselected'),
  );
  useEffect(() => {
    if (isMoving) return undefined;
    let isEffectActive = true;
    void captionAnchorsAtPlayhead(engine, store.getState()).then((found) => {
      if (isEffectActive) setAnchors(found);
    });
    return () => {
      isEffectActive = false;
    };
  }, [engine, store, at, isMoving, selection, commands]);
  return {
    moment: { on: { at }, at, words: say.author.atMoment(formatTimeToMs(at)) },
    events: (anchors.ok ? anchors.value : []).map(({ event, ...binding }) => ({
      ...binding,
      words: say.author.atEvent(eventLogText(event, names), formatTimeToMs(binding.at)),
    })),
    whyNot: anchors.ok ? null : anchors.error,
  };
}
