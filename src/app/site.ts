import { isReleaseName, RELEASE_NAME } from '../model/release.ts';

/** Timeout for fetching `releases.json`. After it, the list counts as missing and the link opens in this release. */
const LIST_TIMEOUT_MS = 8_000;
/** A query parameter that keeps the reader on this page, whichever release the link names. */
const NO_REDIRECT_PARAM = 'newest';

/** A published site, which keeps the page of each release under `r/` (docs/guides/publishing.md). */
export class PublishedSite {
  constructor(
    /** The URL of the site's root, which serves the newest release. */
    readonly root: string,
    /** True if this page was loaded from a release's folder, and not from the site's root. */
    readonly isKeptPage: boolean,
  ) {}

  /** Returns the site that this page belongs to, or null for a standalone page. `scripts/site.mjs` marks a site's pages with a meta tag. */
  static find(): PublishedSite | null {
    const path = document.querySelector('meta[name="raftide-site"]')?.getAttribute('content') ?? null;
    return path === null ? null : new PublishedSite(new URL(path, location.href).href, path !== './');
  }

  folderOf(release: string): string {
    return `${this.root}r/${release}/`;
  }

  /** Returns the URL of a release's page, or null unless the site lists that release. A link can thus never redirect to an arbitrary URL. */
  async pageOf(release: string): Promise<string | null> {
    return (await this.releases()).includes(release) ? this.folderOf(release) : null;
  }

  /** Returns the site's newest release if this page is the archived page of an older one, and otherwise null. */
  async newerRelease(): Promise<string | null> {
    const [newest = RELEASE_NAME] = this.isKeptPage ? await this.releases() : [];
    return newest === RELEASE_NAME ? null : newest;
  }

  /** Returns the URL that opens the current link in the newest release. */
  newestAddress(): string {
    return `${this.root}?${NO_REDIRECT_PARAM}${location.hash}`;
  }

  /**
   * Redirects to the page of `release`, if that is another release, the site has it, and the URL does not ask to stay. After a redirect the
   * promise never resolves, so that nothing else starts.
   */
  async forward(release: string = RELEASE_NAME): Promise<void> {
    if (release === RELEASE_NAME || new URLSearchParams(location.search).has(NO_REDIRECT_PARAM)) return;
    const { href, search, hash } = location;
    const page = await this.pageOf(release);
    if (page === null || href !== location.href) return;
    location.replace(`${page}${search}${hash}`);
    await new Promise(() => undefined);
  }

  /**
   * Returns the site's releases, newest first, or none if the list cannot be read. The list is fetched each time, because a tab can outlive
   * a deploy.
   */
  private async releases(): Promise<readonly string[]> {
    try {
      const signal = AbortSignal.timeout(LIST_TIMEOUT_MS);
      const response = await fetch(`${this.root}releases.json`, { cache: 'no-cache', signal });
      const { releases } = (await response.json()) as { releases: readonly string[] };
      return releases.filter(isReleaseName);
    } catch {
      return [];
    }
  }
}
