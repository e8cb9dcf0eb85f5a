# Publishes the manual on GitHub Pages once the owner has turned that on: see docs/internals/releasing.md#the-site.
name: Site
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency: site
jobs:
  publish:
    if: vars.PUBLISH_SITE == 'true'
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - id: pages
        uses: actions/configure-pages@v5
      - run: npm ci --no-audit --no-fund && npm run build -- --base "$BASE/"
        working-directory: docs/site
        env:
          BASE: ${{ steps.pages.outputs.base_path }}
      - uses: actions/upload-pages-artifact@v4
        with:
          path: docs/site/target/site
      - id: deploy
        uses: actions/deploy-pages@v4
