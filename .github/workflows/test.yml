name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - script: test
            minutes: 20
          - script: test:long
            minutes: 180
            programs: mariadb-server prometheus firefox-esr webkit2gtk-driver xvfb xauth ffmpeg fonts-noto-cjk
    name: npm run ${{ matrix.script }}
    runs-on: ubuntu-latest
    # Debian packages every browser and server that the tests need.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: ${{ matrix.minutes }}
    steps:
      - uses: actions/checkout@v5
        with:
          path: raftide
      - name: Check out the scripts of etcd-io/raft
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: etcd-raft
      - name: Install browsers and servers
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update -q
          apt-get install -qy --no-install-recommends chromium-headless-shell fonts-liberation ${{ matrix.programs }}
      # The tests with Slurm and Kubernetes need namespaces, which this container may not make, so they are skipped here.
      - name: Install actionlint and geckodriver
        if: matrix.script == 'test:long'
        uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: programs
          create-args: -c conda-forge actionlint=1.7 geckodriver
          init-shell: none
          micromamba-root-path: /opt/micromamba
      - if: matrix.script == 'test:long'
        run: echo /opt/micromamba/envs/programs/bin >> "$GITHUB_PATH"
      # Firefox refuses to run as root in the home folder of another user.
      - run: HOME=/root npm run ${{ matrix.script }}
        working-directory: raftide
        env:
          RAFT_SCRIPTS: ../etcd-raft
          NEEDS_PROGRAMS: 1
          TEST_ALL: 1
