import { withoutSecretsInText } from '../../model/secrets.ts';
import { dropSecrets } from '../document/secrets.ts';
import { shellQuote, splitWords } from '../document/variant.ts';
import type { Viewpoint } from './viewpoint.ts';

/** {@link dropSecrets} for the display state of a link. */
export function dropViewpointSecrets(view: Viewpoint): ReturnType<typeof dropSecrets<Viewpoint>> {
  const versus = view.versus && withoutSecretsInFlags(view.versus);
  if (versus === undefined || versus === view.versus) return dropSecrets(view);
  const { value, dropped } = dropSecrets({ ...view, versus });
  return { value, dropped: [...dropped, 'versus'] };
}

/** Removes the secrets from a link's flags, such as `vs`. The flags are unquoted first, since only a word's end shows where a secret ends. */
export function withoutSecretsInFlags(flags: string): string {
  const words = splitWords(flags);
  if (!words.ok) return withoutSecretsInWord(flags);
  const cleaned = words.value.map(withoutSecretsInWord);
  return cleaned.every((word, i) => word === words.value[i])
    ? withoutSecretsInText(flags)
    : cleaned.map(shellQuote).join(' ');
}

/** Removes the secrets from one value, in which a secret parameter may reach to the very end. */
export function withoutSecretsInWord(word: string): string {
  return withoutSecretsInText(`${word}'`).replace(/'$/, '');
}
