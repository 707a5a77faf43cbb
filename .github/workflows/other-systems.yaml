# This is separate from test.yaml, so that a failure on these systems does not stop the site from being published.
name: Other systems

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: other-systems-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    steps:
    - uses: actions/checkout@v6
      with:
        persist-credentials: false
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - run: npm ci
    - run: npm test -- --medium
    - if: failure()
      uses: actions/upload-artifact@v6
      with:
        name: browser-failures-${{ matrix.system }}
        path: e2e/output/browser/
