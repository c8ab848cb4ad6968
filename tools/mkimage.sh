#!/usr/bin/env bash
# mkimage.sh ARCH FILE LIBRARIES DEB...
#
# Makes an OCI image of the program in the first DEB, with the other DEBs and Debian's LIBRARIES (names with commas
# between), as one file that `podman load` and `docker load` read. No container engine and no emulator is needed; root
# is, because files of other users are made.
set -euo pipefail
umask 022

if (($# < 4)); then
  echo "usage: $0 ARCH FILE LIBRARIES DEB...   (ARCH is a Debian architecture: amd64, arm64)" >&2
  exit 2
fi
arch=$1 file=$2 libraries=$3
shift 3
name=$(dpkg-deb -f "$1" Package)
version=$(dpkg-deb -f "$1" Version)
readonly release=trixie
# The same user in all images, so that they can share a volume.
readonly user=10001

scratch=$(mktemp -d)
chmod 755 "$scratch"  # apt fetches as a user of its own
trap 'rm -rf --one-file-system "$scratch"' EXIT
folder=$scratch/root layout=$scratch/layout

# Unpacked, not installed: nothing in the image needs a package manager. busybox is for the shell of compose.yaml and
# for people who look around; scanners for known faults read status.d.
unpack_libraries() {
  local sources
  mapfile -t sources < <("$(dirname "$0")/debian-sources.sh" $release --security)
  # shellcheck disable=SC2016  # mmdebstrap's shell
  mmdebstrap --architectures="$arch" --variant=extract --skip=chroot/mount \
    --hook-dir=/usr/share/mmdebstrap/hooks/merged-usr --include="base-files,busybox,ca-certificates,tzdata,tzdata-legacy,$libraries" \
    --extract-hook='
      mkdir -p "$1/var/lib/dpkg/status.d"
      for deb in "$1"/var/cache/apt/archives/*.deb; do
        dpkg-deb -f "$deb" >"$1/var/lib/dpkg/status.d/$(dpkg-deb -f "$deb" Package)"
      done' \
    $release "$folder" "${sources[@]}"
}

unpack_programs() { # DEB...
  local deb
  for deb in "$@"; do
    dpkg-deb --fsys-tarfile "$deb" | tar -x --keep-directory-symlink --no-same-owner -C "$folder"
    dpkg-deb -f "$deb" >"$folder/var/lib/dpkg/status.d/$(dpkg-deb -f "$deb" Package)"
  done
}

# Users, the state folder, and the commands of busybox.
furnish() {
  local state=$folder/var/lib/$name tool
  printf 'root:x:0:0:root:/:/bin/sh\n%s:x:%d:%d::/var/lib/%s:/bin/sh\n' "$name" $user $user "$name" >"$folder/etc/passwd"
  printf 'root:x:0:\n%s:x:%d:\n' "$name" $user >"$folder/etc/group"
  for tool in sh cat id ls ps sleep; do ln -sf busybox "$folder/usr/bin/$tool"; done
  install -d -o $user -g $user -m 750 "$state" "$folder/join"
  install -d "$state/data"
}

# The authorities that brokers of `mqtts` are checked by: one file, which an installed ca-certificates would make.
collect_authorities() {
  install -d "$folder/etc/ssl/certs"
  cat "$folder"/usr/share/ca-certificates/mozilla/*.crt >"$folder/etc/ssl/certs/ca-certificates.crt"
  rm -rf "$folder/usr/share/ca-certificates"
}

# Files that only an installed system reads.
drop_the_rest() {
  rm -rf "$folder"/usr/share/{man,bash-completion,zsh,polkit-1,locale,lintian,bug,gcc,gdb} "$folder"/usr/lib/{systemd,sysusers.d} \
    "$folder"/etc/{apt,dpkg,skel,fstab,hostname,resolv.conf} \
    "${folder:?}"/{boot,home,lib32,libx32}
  find "$folder/usr/share/doc" -type f ! -name copyright ! -name NOTICE.gz -delete
  find "$folder/usr/share/doc" -type d -empty -delete
}

# Paths are those of a board. What `join` writes to /etc/signet has to outlive the container, and nobody reaches a
# container's own loopback address.
place_configuration() {
  rm -rf "$folder/etc/signet"
  if [[ $name == signet-agent ]]; then
    ln -s /var/lib/signet-agent "$folder/etc/signet"
  else
    mkdir "$folder/etc/signet"
    sed -E 's#^(listen|page) = "(tcp|http)://127.0.0.1:#\1 = "\2://0.0.0.0:#' "$folder/usr/share/$name/coordinator.toml" \
      >"$folder/etc/signet/coordinator.toml"
    install -m 644 "$folder/usr/share/$name/jobs/digits-boards.toml" "$folder/etc/signet/job.toml"
  fi
}

# What the unit of a board says to systemd. The runtime folder is where the program counts starts that failed, to wait
# longer before each: container engines start it again at once. An agent keeps its models in the state folder.
describe() { # DEB
  local port words options
  read -ra words < <(sed -n "s#^ExecStart=/usr/bin/$name ##p" "$(dirname "$0")/../${name#signet-}/deploy/$name.service")
  options=("${words[@]/#/--config.cmd=}")
  if [[ $name == signet-coordinator ]]; then
    for port in 7300 7380; do options+=("--config.exposedports=$port/tcp"); done
  fi
  umoci config --image "$layout:latest" --os linux --architecture "$arch" --config.entrypoint "/usr/bin/$name" \
    "${options[@]}" --config.user $user:$user --config.workingdir "/var/lib/$name" --config.volume "/var/lib/$name" \
    --config.stopsignal SIGTERM --config.env PATH=/usr/bin \
    --config.env "RUNTIME_DIRECTORY=/var/lib/$name" --config.env "STATE_DIRECTORY=/var/lib/$name" \
    --config.env SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt \
    --config.label "org.opencontainers.image.title=$name" \
    --config.label "org.opencontainers.image.description=$(dpkg-deb -f "$1" Description | head -n 1)" \
    --config.label "org.opencontainers.image.version=$version" \
    --config.label "org.opencontainers.image.licenses=Apache-2.0"
}

# Podman and new versions of Docker read the OCI layout, older ones manifest.json. Each finds the name elsewhere.
write_archive() {
  local manifest tag=localhost/$name:latest
  manifest=$layout/blobs/$(jq -r '.manifests[0].digest' "$layout/index.json" | tr : /)
  jq --arg tag "$tag" 'def path: "blobs/" + sub(":"; "/");
    [{Config: (.config.digest | path), RepoTags: [$tag], Layers: [.layers[].digest | path]}]' \
    "$manifest" >"$layout/manifest.json"
  jq --arg tag "$tag" '.manifests[0].annotations =
    {"org.opencontainers.image.ref.name": $tag, "io.containerd.image.name": $tag}' "$layout/index.json" \
    >"$scratch/index.json"
  cp "$scratch/index.json" "$layout/index.json"
  tar -C "$layout" --owner=0 --group=0 --numeric-owner -cf "$file.new" .
  mv "$file.new" "$file"
}

unpack_libraries
unpack_programs "$@"
furnish
collect_authorities
drop_the_rest
place_configuration
umoci init --layout "$layout"
umoci new --image "$layout:latest"
umoci insert --image "$layout:latest" "$folder" /
describe "$1"
umoci gc --layout "$layout"
write_archive
echo "mkimage: $arch: $(du -sh "$folder" | cut -f 1) unpacked, $(du -h "$file" | cut -f 1) in $file"
