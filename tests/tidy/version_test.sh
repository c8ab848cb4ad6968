#!/usr/bin/env bash
# cmake/SignetVersion.cmake: the version of a clone, a shallow clone, an archive and a bare tree, and their order.
# The argument is the build folder.
set -euo pipefail

here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export HOME=$folder GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org
export GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org GIT_COMMITTER_DATE='1000000000 +0200'

cat >"$folder/ask.cmake" <<ASK
include($here/../../cmake/SignetVersion.cmake)
signet_find_version(\${TREE} version history)
file(WRITE $folder/answer "\${version} \${history}")
ASK
expect() { # ANSWER TREE
  cmake -D TREE="$folder/$2" -P "$folder/ask.cmake"
  [[ $(cat "$folder/answer") == "$1" ]] || { printf '%s: %s, expected %s\n' "$2" "$(cat "$folder/answer")" "$1" && exit 1; }
}

mkdir -p "$folder/full/cmake"
cp "$here/../../cmake/archived_commit" "$folder/full/cmake/"
cp "$here/../../.gitattributes" "$folder/full/"
git -C "$folder/full" init -q
expect "0.14.0 " full # no commit yet
git -C "$folder/full" add .
for number in 1 2 3; do git -C "$folder/full" commit -q --allow-empty -m "$number"; done
expect "0.14.3 $folder/full/.git/logs/HEAD" full

git clone -q --depth 1 "file://$folder/full" "$folder/shallow"
expect "0.14.0+20010909014640 $folder/shallow/.git/logs/HEAD" shallow
mkdir "$folder/archive" "$folder/bare"
git -C "$folder/full" archive HEAD | tar -x -C "$folder/archive"
expect "0.14.0+20010909014640 " archive
expect "0.14.0 " bare

if command -v dpkg >/dev/null; then
  previous=0.12.1800
  for version in 0.14.0 0.14.0+20010909014640 0.14.0+20270101000000 0.14.3 0.14.12 0.14.301; do
    dpkg --compare-versions "$previous" lt "$version" || { echo "$version is not later than $previous" && exit 1; }
    previous=$version
  done
fi

# Of the files of two series in one folder, the scripts take the later one, which a plain sort puts first.
root=$folder fleet_guide=docs/fleets.md
# shellcheck source=tools/dev/package.sh
source "$here/../../tools/dev/package.sh"
# shellcheck source=tools/dev/archive.sh
source "$here/../../tools/dev/archive.sh"
# shellcheck source=tools/dev/image.sh
source "$here/../../tools/dev/image.sh"
dpkg-deb() { basename "$2" | cut -d _ -f 2; }
mkdir -p "$root"/build/packages/{arm64,armhf}
touch "$root"/build/packages/arm64/signet-{agent_{0.9.1556,0.10.3}_arm64.deb,{0.9.1556,0.10.3}-linux-arm64.tar.gz} \
  "$root/build/packages/armhf/signet-agent_0.9.1556_armhf.deb"
for found in "$(package_file arm64 signet-agent)" "$(archive_file arm64)" "$(version_of_images arm64 armhf)"; do
  [[ $found == *0.10.3* ]] || { echo "$found is not the latest version" && exit 1; }
done

# A program that asks for the library of an earlier series gets this one.
cat >"$folder/find.cmake" <<'FIND'
include(${BUILD}/signetConfigVersion.cmake)
message("${PACKAGE_VERSION_COMPATIBLE}")
FIND
for case in 0.9:TRUE 0.10:TRUE 0.11:TRUE 0.12:TRUE 0.13:TRUE 0.14:TRUE 0.100:FALSE; do
  said=$(cmake -D BUILD="$1" -D PACKAGE_FIND_VERSION="${case%:*}" -P "$folder/find.cmake" 2>&1)
  [[ $said == "${case#*:}" ]] || { echo "find_package(signet ${case%:*}) gives $said" && exit 1; }
done
echo "versions grow"
