import { isReleaseName, RELEASE } from '../model/release.ts';

/** A list that takes longer counts as missing, and the link opens here. */
const LIST_TIMEOUT_MS = 8_000;
/** In the query: the reader has chosen this page, whichever release the link names. */
const STAY = 'newest';

/** A published site, which keeps the page of each release under `r/` (docs/guides/publishing.md). */
export class Site {
  constructor(
    /** The address of its newest page. */
    readonly root: string,
    /** This page was loaded from a release's folder. */
    readonly isKeptPage: boolean,
  ) {}

  /** Null for a page that stands alone. `scripts/site.mjs` marks the others. */
  static find(): Site | null {
    const path = document.querySelector('meta[name="raftide-site"]')?.getAttribute('content') ?? null;
    return path === null ? null : new Site(new URL(path, location.href).href, path !== './');
  }

  folderOf(release: string): string {
    return `${this.root}r/${release}/`;
  }

  /** Null unless the site lists it: a link chooses among the listed releases, and never an address. */
  async pageOf(release: string): Promise<string | null> {
    return (await this.releases()).includes(release) ? this.folderOf(release) : null;
  }

  /** The newest release, if this is the kept page of another. */
  async newerRelease(): Promise<string | null> {
    const [newest = RELEASE] = this.isKeptPage ? await this.releases() : [];
    return newest === RELEASE ? null : newest;
  }

  /** The present address in the newest release. */
  newestAddress(): string {
    return `${this.root}?${STAY}${location.hash}`;
  }

  /** Replaces this page with that of `release`, if the site has it. It then never resolves, so that nothing else begins. */
  async forward(release: string = RELEASE): Promise<void> {
    if (release === RELEASE || new URLSearchParams(location.search).has(STAY)) return;
    const { href, search, hash } = location;
    const page = await this.pageOf(release);
    if (page === null || href !== location.href) return;
    location.replace(`${page}${search}${hash}`);
    await new Promise(() => undefined);
  }

  /** Newest first; none without a network. It is fetched each time, because a tab can outlive a deploy. */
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
