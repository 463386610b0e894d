# Publishes a release on GitHub Pages. The branch `site` keeps the built page of every release (docs/guides/publishing.md).
name: Pages

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - name: Check that a tag is being published
        if: github.ref_type != 'tag'
        run: |
          echo "::error::$GITHUB_REF_NAME is a branch; start this workflow on a release's tag, such as v0.2.0"
          exit 1
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - name: Check that the build is the tag's release
        run: |
          built="v$(npm run -s raftide -- --version | cut -d+ -f1)"
          if [ "$built" != "$GITHUB_REF_NAME" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but this commit builds $built; see docs/internals/releasing.md"
            exit 1
          fi
      - run: npx vitest run golden/golden golden/release
      - name: Check out the site
        run: |
          if git rev-parse --verify --quiet origin/site; then
            git worktree add -B site dist-site origin/site
          else
            git worktree add --detach dist-site
            git -C dist-site switch --orphan site
          fi
      - run: npm run site
      - name: Keep the site
        working-directory: dist-site
        run: |
          git config user.name 'github-actions[bot]'
          git config user.email 'github-actions[bot]@users.noreply.github.com'
          git add --all
          git diff --cached --quiet || git commit --message "Publish $GITHUB_REF_NAME"
          git push origin site
      - uses: actions/upload-pages-artifact@v4
        with:
          path: dist-site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
