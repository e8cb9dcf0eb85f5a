# The tier "soak", in parts, because GitHub ends a job after six hours. The counts are those of the profile in pom.xml.
# The times are estimates for two cores, and were not measured on a runner.
name: Soak
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # Every test, without the repetitions of the other jobs. About three hours.
  suite:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build earlier releases
      - uses: ./.github/actions/prepare
        with:
          java: 25
      - run: .ci/run soak
        env:
          MAVEN_ARGS: >-
            -Dquorate.seeds=100 -Dquorate.mixUpSeeds=60 -Dquorate.logSeeds=300 -Dquorate.mutant=
            -Dquorate.targetRuns=1 -Dquorate.rounds=10 -Dquorate.strainMinutes=0

  # Under three hours each, at two seconds for a seed.
  seeds:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        first: [1, 5001, 10001, 15001, 20001, 25001, 30001, 35001, 40001, 45001]
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/prepare
        with:
          java: 25
      - run: >-
          ./mvnw -B -ntp test -pl server/core -Dtest='SimulationTest#promisesHoldInEverySeed' -Dtest.excludedTags=
          -Dquorate.seeds=5000 -Dquorate.firstSeed=${{ matrix.first }}

  # Up to about two hours each. A mutant with a stale pin takes longer.
  repetitions:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: mix-ups and log
            arguments: >-
              test -pl server/storage -Dtest=MixUpSimulationTest,LogSimulationTest,CatchUpSimulationTest,SmallDiskSimulationTest,FormatUpgradeTest
              -Dquorate.mixUpSeeds=5000 -Dquorate.logSeeds=20000
          - name: mutants
            arguments: test -pl server/storage -Dtest='*SimulationTest,RareMutantsTest' -Dquorate.mutant=all
          - name: verdicts
            arguments: test -pl loadgen -Dtest=TargetVerdictsTest,ProbeChecksTest -Dquorate.targetRuns=20
          - name: crashes
            arguments: verify -pl it -Dtest=none -Dit.test=CrashRoundsIT -Dquorate.rounds=200
          - name: failovers
            arguments: verify -pl it -Dtest=none -Dit.test=ContainerFailoverIT -Dquorate.rounds=200
          - name: undo
            arguments: verify -pl it -Dtest=none -Dit.test=UndoRoundsIT -Dquorate.rounds=200
          - name: strains
            arguments: verify -pl it -Dtest=none -Dit.test=StrainIT -Dquorate.strainMinutes=30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/prepare
        with:
          java: 25
      - run: >-
          ./mvnw -B -ntp ${{ matrix.arguments }} -am -Dsurefire.failIfNoSpecifiedTests=false
          -Dtest.excludedTags= -Dtest.jit=-XX:TieredStopAtLevel=4 -Dit.docker=required
