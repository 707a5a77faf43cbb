# Checks the course, and publishes it on GitHub Pages. README.md has the set-up.
name: Publish

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
    - name: Check the set-up
      if: vars.ORRERY_REPOSITORY == '' || vars.ORRERY_REF == ''
      run: |
        echo "::error::Set the repository variables ORRERY_REPOSITORY and ORRERY_REF. README.md explains them."
        exit 1
    - name: Check out the course
      uses: actions/checkout@v6
      with:
        path: course
        persist-credentials: false
    - name: Check out Orrery
      uses: actions/checkout@v6
      with:
        repository: ${{ vars.ORRERY_REPOSITORY }}
        ref: ${{ vars.ORRERY_REF }}
        path: orrery
        persist-credentials: false
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - id: pages
      uses: actions/configure-pages@v5
    - name: Check and build the course
      working-directory: orrery
      env:
        SITE_URL: ${{ steps.pages.outputs.base_url }}
      run: |
        npm ci
        npm run orrery -- course check ../course
        npm run orrery -- build --lessons ../course --out ../site --url "$SITE_URL"
    # Upload only the built site. The course's directory has the solutions.
    - uses: actions/upload-pages-artifact@v5
      with:
        path: site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
    - id: deployment
      uses: actions/deploy-pages@v5
