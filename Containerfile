# The headless runner, for the Job that `raftide sweep … --print kubernetes` prints (docs/guides/sweeps.md):
#
#     podman build -t raftide:0.13.0 .        or        docker build -f Containerfile -t raftide:0.13.0 .
FROM node:26-bookworm-slim AS build
WORKDIR /source
COPY package.json package-lock.json tsconfig*.json ./
COPY scripts scripts
RUN npm ci --include=dev --no-audit --no-fund
COPY src src
RUN node scripts/build-cli.mjs dist-cli

FROM node:26-bookworm-slim
WORKDIR /raftide
COPY LICENSE package.json ./
COPY --from=build /source/dist-cli ./
USER 1000
ENTRYPOINT ["node", "/raftide/main.js"]
