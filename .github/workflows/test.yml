name: Test

on:
  pull_request:
  # Deploy calls this for each push to main.
  workflow_call:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: |
          node --input-type=module >> "$GITHUB_OUTPUT" <<'SCRIPT'
          import { PARTS } from './test/runner/parts.mjs';
          console.log('names=' + JSON.stringify(Object.keys(PARTS.everyday)));
          SCRIPT

  test:
    needs: parts
    runs-on: ubuntu-24.04
    # As root on Debian, the tests install the browsers that they need.
    container:
      image: node:26-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the checkout to the container's user, as Git requires
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run --part "$PART"
        env:
          PART: ${{ matrix.part }}
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: traces-${{ matrix.part }}
          path: node_modules/.cache/cap-local/e2e
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 14

  # The README's two commands, on the systems where nothing is installed for them.
  readme:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    runs-on: ${{ matrix.system }}
    # Until it has passed once on each system, a failure must not hold back a deploy.
    continue-on-error: true
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - name: npm start
        run: |
          npm start &
          curl --fail --silent --retry 60 --retry-delay 2 --retry-connrefused http://127.0.0.1:4173/ | grep -c 'CAP Local'
      - run: npm test
        env:
          E2E_PORT: 4174
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: traces-${{ matrix.system }}
          path: node_modules/.cache/cap-local/e2e
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 14
