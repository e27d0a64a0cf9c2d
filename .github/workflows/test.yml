name: Test

on:
  pull_request:
  # Deploy calls this for each push to main.
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    # As root on Debian, the tests install the browsers that they need.
    container:
      image: node:20-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests and benchmarks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the checkout to the container's user, as Git requires
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run
