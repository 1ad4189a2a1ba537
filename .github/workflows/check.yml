name: check
on:
  push:
  pull_request:
  schedule: [{cron: '17 1 * * *'}]
permissions: {contents: read}
jobs:
  change:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    steps:
      # Tests of upgrades build earlier releases from the history.
      - {uses: actions/checkout@v4, with: {fetch-depth: 0}}
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME_17_X64" .ci/run
  release:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    # A job may take six hours.
    strategy:
      fail-fast: false
      matrix:
        part: ["ci --only 'package/*' --only 'trial/*'", "'seeds/*'", "'fault/*'", "'soak/*'"]
    steps:
      - {uses: actions/checkout@v4, with: {fetch-depth: 0}}
      - run: sudo apt-get update && sudo apt-get install -y mmdebstrap debian-archive-keyring
      - run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME_17_X64" dist/release --jdk "$JAVA_HOME_25_X64"
          --output /mnt/release --skip trial/chart --only ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with: {name: 'logs-${{ strategy.job-index }}', path: /mnt/release/steps}
