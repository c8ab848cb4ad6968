# Builds the packages for boards on any x86-64 or arm64 machine: docs/building.md, Building for boards in a container.
ARG BASE=docker.io/library/debian:bookworm
FROM docker.io/mambaorg/micromamba:2 AS micromamba
FROM ${BASE}

COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY tools/dev/common.sh tools/dev/packages.sh tools/dev/tools.sh /tmp/dev/
# The compilers are Debian 12's, and CMake 4.4 is conda-forge's.
# The mounted sources belong to another user, and the version counts their commits. They also keep the signing key, and
# may lie on a file system without sockets, so gpg gets /run/user/0 for those.
RUN root=/tmp/dev caller_folder=/ bash -ec '. /tmp/dev/common.sh; . /tmp/dev/packages.sh; . /tmp/dev/tools.sh; \
      install_packages git ca-certificates $(packages_of build boards test arm64 armhf qemu package repository); \
      install_tool /usr/local cmake' \
    && micromamba clean -y --all && apt-get clean && rm -r /tmp/dev \
    && git config --system safe.directory /signet \
    && install -d -m 700 /run/user/0

ENV CCACHE_DIR=/signet/build/ccache SIGNET_IN_CONTAINER=1
WORKDIR /signet
ENTRYPOINT ["./dev", "cross"]
CMD ["arm64", "--no-tests"]
