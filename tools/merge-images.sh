#!/usr/bin/env bash
# merge-images.sh FILE NAME:TAG IMAGE...
#
# Combines images of mkimage.sh, one for each architecture, into one OCI archive with one name. A registry, k3s or podman
# selects each machine's architecture from it.
set -euo pipefail
umask 022

if (($# < 3)); then
  echo "usage: $0 FILE NAME:TAG IMAGE..." >&2
  exit 2
fi
file=$1 name=$2
shift 2
layout=$(mktemp -d)
trap 'rm -rf "$layout"' EXIT
chmod 755 "$layout"
readonly index_type=application/vnd.oci.image.index.v1+json

blob() { printf '%s/blobs/%s' "$layout" "${1/://}"; } # DIGEST

# Unpacks an image into the layout, and prints its entry of the index.
add_image() { # IMAGE
  local entry config
  tar -x -C "$layout" -f "$1" ./blobs ./oci-layout
  entry=$(tar -xO -f "$1" ./index.json | jq '.manifests[0] | del(.annotations)')
  config=$(jq -r .config.digest "$(blob "$(jq -r .digest <<<"$entry")")")
  jq --argjson entry "$entry" '$entry + {platform: {os, architecture}}' "$(blob "$config")"
}

for image in "$@"; do add_image "$image"; done |
  jq -cs --arg type $index_type '{schemaVersion: 2, mediaType: $type, manifests: .}' >"$layout/platforms"
digest=sha256:$(sha256sum <"$layout/platforms" | cut -d ' ' -f 1)
mv "$layout/platforms" "$(blob "$digest")"
jq -n --arg type $index_type --arg digest "$digest" --argjson size "$(stat -c %s "$(blob "$digest")")" --arg name "$name" '
  {schemaVersion: 2, manifests: [{mediaType: $type, $digest, $size,
    annotations: {"org.opencontainers.image.ref.name": $name, "io.containerd.image.name": $name}}]}' >"$layout/index.json"
tar -C "$layout" --owner=0 --group=0 --numeric-owner -cf "$file.new" .
mv "$file.new" "$file"
echo "merge-images: $name for $(jq -r '[.manifests[].platform.architecture] | join(" and ")' "$(blob "$digest")") in $file"
