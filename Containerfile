# Builds the packages for boards on any x86-64 or arm64 machine: docs/building.md, Building for boards in a container.
ARG BASE=docker.io/library/debian:bookworm
FROM ${BASE}

COPY tools/dev/common.sh tools/dev/packages.sh /tmp/dev/
# The mounted sources belong to another user, and the version counts their commits.
RUN root=/tmp/dev caller_folder=/ bash -ec '. /tmp/dev/common.sh; . /tmp/dev/packages.sh; \
      install_packages git ca-certificates $(packages_of build test arm64 armhf qemu package)' \
    && apt-get clean && rm -r /tmp/dev \
    && git config --system safe.directory /signet

ENV CCACHE_DIR=/signet/build/ccache SIGNET_IN_CONTAINER=1
WORKDIR /signet
ENTRYPOINT ["./dev", "cross"]
CMD ["arm64", "--no-tests"]
