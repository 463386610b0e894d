import { isStoryId } from '../../../scenario/library/catalogue.ts';
import { libraryDoc } from '../../../scenario/library/index.ts';
import type { Translations } from '../index.ts';
import { bugsZh } from './bugs.ts';
import { CHECKS_ZH } from './checks.ts';
import { KEYWORDS_ZH } from './keywords.ts';
import { RULES_ZH } from './rules.ts';
import { STORIES_ZH } from './stories/index.ts';
import { LESSONS_ZH } from './lessons/index.ts';
import { forkZh } from './fork/index.ts';
import { waterfallZh } from './waterfall.ts';
import { claimsZh } from './claims.ts';
import { formZh } from './form.ts';
import { menuZh } from './menu.ts';
import { messagesZh } from './messages.ts';
import { tracksZh } from './tracks.ts';
import { triesZh } from './tries.ts';
import { writeUpZh } from './write-up.ts';

export { eventLogLinesZh } from './log/index.ts';
export { engineZh } from './words/index.ts';

export const translationsZh: Translations = {
  rules: RULES_ZH,
  checks: CHECKS_ZH,
  fork: forkZh,
  waterfall: waterfallZh,
  form: formZh,
  bugs: bugsZh,
  claims: claimsZh,
  menu: menuZh,
  messages: messagesZh,
  tracks: tracksZh,
  tries: triesZh,
  writeUp: writeUpZh,
  keywords: KEYWORDS_ZH,
  story(id, text) {
    const scenario = libraryDoc(id);
    if (scenario === null || !isStoryId(id) || !(id in STORIES_ZH)) return LESSONS_ZH.get(text);
    const translation = STORIES_ZH[id];
    if (text === scenario.title) return translation.title;
    if (text === scenario.shows) return translation.shows;
    return (
      translation.beats[scenario.beats.find(({ caption }) => caption === text)?.id ?? ''] ??
      LESSONS_ZH.get(text)
    );
  },
};
