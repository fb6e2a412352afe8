name: Long tests

on:
  schedule:
    - cron: "17 2 * * 0" # Sundays
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: |
          names=$(python3 -m tests.long_parts)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  long:
    needs: parts
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    # 30 for the part, and the rest for installing. site-life is one story, which cannot be divided.
    timeout-minutes: ${{ matrix.part == 'site-life' && 90 || 45 }}
    env:
      PART: ${{ matrix.part }}
    container:
      image: python:3.14-slim-bookworm
      # Some tests make mount namespaces; others kill processes, which init reaps.
      options: --privileged --init --shm-size=4g
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade tests run earlier releases
          persist-credentials: false
      - run: .ci/install
      - run: make test-long PART="$PART"
