import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { keywordsOf } from '../../../scenario/library/catalogue.ts';
import { tellStory } from '../../strings/index.ts';

/**
 * The stories that answer a query. Those whose keywords, title or id have all its words are what is meant; only when there is none are
 * descriptions and captions searched, where a word such as "split" or "leader" stands almost everywhere.
 */
export function search(stories: readonly ScenarioDoc[], query: string): readonly ScenarioDoc[] {
  const words = wordsOf(query)
    .split(' ')
    .filter((word) => word !== '');
  // A word must begin a word of the text, or "DR" would find every "address". Chinese has no spaces.
  const has = (texts: readonly string[]) => {
    const text = ` ${wordsOf(texts.join(' '))}`;
    return words.every((word) => text.includes(/^\w/.test(word) ? ` ${word}` : word));
  };
  const named = stories.filter((story) => has(namesOf(story)));
  return named.length > 0 ? named : stories.filter((story) => has([...namesOf(story), ...textsOf(story)]));
}

function wordsOf(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}]+|(?<=\p{Script=Han})(?=\w)/gu, ' ');
}

function namesOf(story: ScenarioDoc): readonly string[] {
  return [story.id, story.title, tellStory(story.id, story.title), ...keywordsOf(story)];
}

function textsOf({ id, shows, beats, rules }: ScenarioDoc): readonly string[] {
  return [shows, ...beats.map(({ caption }) => caption)]
    .flatMap((text) => [text, tellStory(id, text)])
    .concat(rules.off);
}
