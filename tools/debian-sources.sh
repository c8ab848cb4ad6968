#!/bin/sh
# debian-sources.sh SUITE [--security]
#
# Prints apt's source lines of another suite of Debian, such as trixie, from the servers that this machine has its own
# suite from; with --security those of its security updates as well.
set -eu

if [ $# -lt 1 ]; then
  echo "usage: $0 SUITE [--security]" >&2
  exit 2
fi
own=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
# Other vendors use Debian's code names as well.
# shellcheck disable=SC2016  # apt's own variables
lines=$(apt-get indextargets --format '$(CODENAME) $(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Component: main' |
  sort -u | awk -v own="$own" -v suite="$1" -v security="${2:-}" '
    $1 == own { print "deb", $2, suite, "main" }
    $1 == own "-updates" && suite !~ /-backports$/ { print "deb", $2, suite "-updates", "main" }
    $1 == own "-security" && security { print "deb", $2, suite "-security", "main" }')
if ! echo "$lines" | grep -q " $1 main\$"; then
  echo "debian-sources: apt knows no server of Debian here; on Debian, run apt-get update" >&2
  exit 1
fi
echo "$lines"
