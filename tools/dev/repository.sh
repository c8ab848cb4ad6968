# shellcheck shell=bash
# ./dev cross ARCH --repository DIR: packages as an APT repository, a folder for any web server, shared folder or USB
# stick. Sourced by ./dev, which sets root.
: "${root:?}" "${package_names:?}"

# Of `apt` on a board: deb [signed-by=...] URL stable main
readonly repository_suite=stable

# Folder of the key that is created without --key, outside the tree and the repository. A container loses its home
# folder, and build/ may be deleted, so there the key lies in the mounted sources.
own_key_folder() {
  if [[ -n ${SIGNET_IN_CONTAINER:-} ]]; then
    printf '%s' "$root/.signing-key"
  else
    printf '%s' "${XDG_DATA_HOME:-${HOME:?}/.local/share}/signet/repository-key"
  fi
}

# The fingerprint of the first secret key that fits.
fingerprint_of() { # GPG_OPTIONS... [KEY]
  { gpg --batch --with-colons --list-secret-keys "$@" 2>/dev/null || true; } |
    awk -F: '$1 == "fpr" && !found++ { print $10 }'
}

# gpg-agent keeps running for its folder; this one is ours.
end_key_agent() { gpgconf --homedir "$1" --kill gpg-agent 2>/dev/null || true; } # FOLDER

make_signing_key() { # FOLDER
  mkdir -p "$1"
  chmod 700 "$1"
  # The key is dated back and does not expire, because boards with a wrong clock, or after years, must still be upgraded.
  quietly "making a key to sign with" "$root/build/repository-key.log" \
    gpg --batch --homedir "$1" --faked-system-time 20200101T000000! --passphrase '' \
    --quick-generate-key 'Signet packages' rsa3072 sign never
  say "its secret part is in $1: keep a copy. Without it you cannot upgrade your boards, and who has it can."
}

# Sets signer, the options that make gpg sign.
choose_key() { # KEY ("" is the one that is made here)
  local folder fingerprint
  signer=()
  if [[ -z $1 ]]; then
    folder=$(own_key_folder)
    [[ -n $(fingerprint_of --homedir "$folder") ]] || make_signing_key "$folder"
    signer=(--homedir "$folder")
  fi
  fingerprint=$(fingerprint_of "${signer[@]}" ${1:+"$1"})
  [[ -n $1 ]] || end_key_agent "$folder"
  [[ -n $fingerprint ]] || fail "gpg has no secret key '$1' (gpg --list-secret-keys shows those that it has);" \
    "without --key, ./dev makes one"
  signer+=(--local-user "$fingerprint")
}

# Boards trust the key that they were given: another one would end their upgrades.
check_same_key() { # REPOSITORY
  local before now=${signer[-1]}
  [[ -e $1/signet.asc ]] || return 0
  before=$(gpg --batch --with-colons --show-keys "$1/signet.asc" 2>/dev/null |
    awk -F: '$1 == "fpr" && !found++ { print $10 }')
  [[ $before == "$now" ]] || fail "$1 is signed with the key $before, and this would be $now: boards would refuse it." \
    "Name the first key by --key, or copy its folder here ($(own_key_folder)). To change the key, delete" \
    "$1/signet.asc, run again, and copy the new signet.asc to each board"
}

# By their hashes as well: a board that reads while the folder changes finds what its list names.
write_index() { # REPOSITORY ARCH
  local folder=dists/$repository_suite/main/binary-$2 file bits
  (
    cd "$1" || exit
    mkdir -p "$folder"/by-hash/SHA{256,512}
    apt-ftparchive --arch "$2" packages pool >"$folder/Packages.new"
    mv "$folder/Packages.new" "$folder/Packages"
    gzip -9nc "$folder/Packages" >"$folder/Packages.gz.new"
    mv "$folder/Packages.gz.new" "$folder/Packages.gz"
    find "$folder/by-hash" -type f -mtime +30 -delete
    for file in Packages Packages.gz; do
      for bits in 256 512; do # apt asks for the strongest hash that Release lists
        cp "$folder/$file" "$folder/by-hash/SHA$bits/$("sha${bits}sum" "$folder/$file" | cut -d ' ' -f 1)"
      done
    done
  )
}

# The signature has the time of the key's last change, because Debian 13 refuses one that seems to come from the future.
sign() { # GPG_ARGUMENT...
  local time
  time=$(gpg --batch "${signer[@]}" --with-colons --list-sigs "${signer[-1]}" 2>/dev/null |
    awk -F: '$1 ~ /^(pub|sub|sig)$/ && $6 > last { last = $6 } END { print last }')
  gpg --quiet --yes "${signer[@]}" --faked-system-time "$time!" --digest-algo SHA512 "$@"
}

# The comment tells `signet upgrade` and the agent which key this is.
print_public_key() { gpg --batch "${signer[@]}" --armor --no-comments --comment "${signer[-1]}" --export "${signer[-1]}"; }

# Writes the key that the agent's package will trust. With publishes_packages, it gets none.
lay_public_key() { # ARCH KEY
  local file=$root/build/$1/signet.asc signer
  mkdir -p "${file%/*}"
  rm -f "$file"
  [[ -z ${publishes_packages:-} ]] || return 0
  need_packages repository
  choose_key "$2"
  (umask 022 && print_public_key >"$file") || fail "gpg did not export the key; see its message above"
}

# Hashes of all lists, signed: what a board checks before anything else.
sign_repository() { # REPOSITORY
  local suite=$1/dists/$repository_suite release architectures
  release=$(mktemp -d)
  architectures=$(cd "$suite/main" && printf '%s\n' binary-* | sed 's/binary-//' | paste -sd ' ')
  rm -f "$suite"/Release{,.gpg}  # they would be listed
  (cd "$suite" && apt-ftparchive -o APT::FTPArchive::Release::Origin=Signet -o APT::FTPArchive::Release::Label=Signet \
    -o APT::FTPArchive::Release::Suite=$repository_suite -o APT::FTPArchive::Release::Codename=$repository_suite \
    -o APT::FTPArchive::Release::Architectures="$architectures" -o APT::FTPArchive::Release::Components=main \
    -o APT::FTPArchive::Release::Acquire-By-Hash=yes \
    -o APT::FTPArchive::Release::Patterns::=main/binary-*/Packages* release .) >"$release/Release"
  if ! sign --clearsign -o "$release/InRelease" "$release/Release" ||
    ! sign --armor --detach-sign -o "$release/Release.gpg" "$release/Release" ||
    ! print_public_key >"$release/signet.asc"; then
    fail "gpg did not sign the repository; see its message above"
  fi
  chmod 644 "$release"/*
  cp "$release/signet.asc" "$1/signet.asc"
  cp "$release"/Release{,.gpg} "$suite/"
  cp "$release/InRelease" "$suite/InRelease.new"
  mv "$suite/InRelease.new" "$suite/InRelease"
  rm -rf "$release"
}

# Adds the packages of one architecture; those of others, and earlier versions, stay.
add_to_repository() { # ARCH REPOSITORY KEY [NAME]
  local arch=$1 folder=$2 signer name
  umask 022
  need_packages repository
  mkdir -p "$folder/pool" || fail "$folder cannot be written to"
  choose_key "$3"
  check_same_key "$folder"
  for name in ${4:-$package_names}; do cp "$(package_file "$arch" "$name")" "$folder/pool/"; done
  write_index "$folder" "$arch"
  sign_repository "$folder"
  [[ -n $3 ]] || end_key_agent "$(own_key_folder)"
  say "the repository $folder has the packages of $arch; \`signet upgrade $folder\` sends them to the boards"
}
