name: Prepare
description: Gives the ordinary user of an Ubuntu runner what the tests need.
inputs:
  java:
    description: The version of the JDK.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
        cache: maven
    - uses: mamba-org/setup-micromamba@v2
    - name: Let strace inject disk faults into running nodes
      shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install --yes --no-install-recommends strace
        sudo sysctl --write kernel.yama.ptrace_scope=0
    # The runner's chromium has no AppArmor profile, and so no sandbox.
    - name: Select Chrome
      shell: bash
      run: echo CHROME_BIN=/usr/bin/google-chrome >>"$GITHUB_ENV"
