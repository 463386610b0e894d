/** The version of Raftide, as in package.json. docs/internals/releasing.md says how to make a release. */
export const VERSION = '0.13.0';

/** The digest of the recorded runs of the built-in scenarios. `engine/golden/release.test.ts` prints the new one when they change. */
export const GOLDEN_DIGEST = 'f714f368';

/** Each released version with the digest of its recorded runs (`GOLDEN_DIGEST`). Links rely on these, so an entry never changes. */
export const RELEASED_DIGESTS: Readonly<Record<string, string>> = {
  '0.2.0': '85d71219',
  '0.3.0': '0bad1cf8',
  '0.4.0': 'fef90ed8',
  '0.5.0': 'e5773b12',
  '0.6.0': 'f7341499',
  '0.7.0': '1a6b67ba',
  '0.8.0': 'f671a502',
  '0.9.0': 'bdda4854',
  '0.10.0': '06f4de8d',
  '0.11.0': 'b02eb355',
  '0.12.0': 'f714f368',
};

/** The name of this build in links. Until its version is released its runs may still change, so the digest is added. */
export const RELEASE_NAME = VERSION in RELEASED_DIGESTS ? VERSION : `${VERSION}-${GOLDEN_DIGEST}`;

/** True if `text` is a valid release name. The check is strict because the name is also a folder name on a site. */
export function isReleaseName(text: string): boolean {
  return /^\d{1,4}\.\d{1,4}\.\d{1,4}(-[\da-f]{8})?$/.test(text);
}

/** The git tag of a release. A build between releases has none. */
export function gitTagOfRelease(release: string): string | null {
  return release.includes('-') ? null : `v${release}`;
}
