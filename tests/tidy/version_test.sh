#!/usr/bin/env bash
# cmake/SignetVersion.cmake: the version of a clone, a shallow clone, an archive and a bare tree, and their order.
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
expect "0.9.0 " full # no commit yet
git -C "$folder/full" add .
for number in 1 2 3; do git -C "$folder/full" commit -q --allow-empty -m "$number"; done
expect "0.9.3 $folder/full/.git/logs/HEAD" full

git clone -q --depth 1 "file://$folder/full" "$folder/shallow"
expect "0.9.0+20010909014640 $folder/shallow/.git/logs/HEAD" shallow
mkdir "$folder/archive" "$folder/bare"
git -C "$folder/full" archive HEAD | tar -x -C "$folder/archive"
expect "0.9.0+20010909014640 " archive
expect "0.9.0 " bare

if command -v dpkg >/dev/null; then
  previous=0.2.704
  for version in 0.9.0 0.9.0+20010909014640 0.9.0+20270101000000 0.9.3 0.9.12 0.9.301; do
    dpkg --compare-versions "$previous" lt "$version" || { echo "$version is not later than $previous" && exit 1; }
    previous=$version
  done
fi
echo "versions grow"
