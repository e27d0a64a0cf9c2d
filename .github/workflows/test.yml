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
      image: node:20-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests and benchmarks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the checkout to the container's user, as Git requires
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run --part "$PART"
        env:
          PART: ${{ matrix.part }}
