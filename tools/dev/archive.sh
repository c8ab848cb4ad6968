# shellcheck shell=bash
# The archive for any Linux: the contents of the packages, with the loader and the libraries of Debian 12 from the sysroot,
# and an installer. Sourced by ./dev, which sets root.
: "${root:?}" "${package_names:?}"

readonly archive_home=/opt/signet

archive_file() { # ARCH -> path
  find "$root/build/packages/$1" -name "signet-*-linux-$1.tar.gz" | sort -V | tail -n 1
}

libraries_folder() { say "$root/build/sysroot-$1/usr/lib/$(triplet_of "$1")"; } # ARCH

# The scripts and units of the packages, for the folder of the archive and for systems without Debian's helpers.
relocate() { # FILE...
  sed -i -E "s#/usr/(bin|share)/signet#$archive_home/\\1/signet#g; s/deb-systemd-invoke/systemctl/" "$@"
}

# system/ has the files that the installer copies to /usr/local.
lay_out_archive() { # ARCH FOLDER
  local build=$root/build/$1 staged=$2.staged component script units
  for component in agent coordinator cli; do
    DESTDIR=$staged cmake --install "$build" --component $component --prefix /usr --strip >/dev/null
  done
  # `signet upgrade` only installs packages.
  rm -rf "$staged"/usr/{libexec,share/keyrings,share/signet-agent/signet-rollback.service,lib/systemd/system/signet-upgrade.*}
  mkdir -p "$2"/{scripts,system/{lib,share}}
  mv "$staged/usr/bin" "$2/libexec"
  mv "$staged/usr/lib/python3/dist-packages" "$2/python"
  mv "$staged"/usr/lib/{systemd,sysusers.d} "$2/system/lib/"
  mv "$staged"/usr/share/zsh/{vendor-completions,site-functions}
  mv "$staged"/usr/share/{man,bash-completion,zsh,polkit-1} "$2/system/share/"
  rm -r "$staged"/usr/share/{lintian,doc/*/{copyright,changelog.gz,NOTICE.gz}}
  find "$staged/usr/share" -type d -empty -delete
  mv "$staged/usr/share" "$2/share"
  for component in agent coordinator; do # One copy of the manual is enough.
    rm -r "$2/share/doc/signet-$component/docs"
    ln -s ../signet/docs "$2/share/doc/signet-$component/docs"
  done
  [[ -z $(find "$staged" ! -type d) ]] || fail "the archive has no place for $(find "$staged" ! -type d)"
  for component in agent coordinator; do
    for script in postinst prerm postrm; do cp "$build/packages/$component/$script" "$2/scripts/$component.$script"; done
  done
  mapfile -t units < <(find "$2/system/lib/systemd" -type f)
  relocate "$2"/scripts/* "${units[@]}"
  sed -i "s#^\\[Service\\]\$#&\\nEnvironment=PYTHONPATH=$archive_home/python#" "$2/system/lib/systemd/system/signet-trainer.service"
  cp "$root"/tools/archive/{install.sh,README} "$root/LICENSE" "$2/"
}

needed_by() { readelf -d "$@" | sed -n 's/.*(NEEDED).*\[\(.*\)\]$/\1/p' | sort -u; } # FILE...

# Copies the libraries that the programs need, and those that these need. The C library loads the modules for names that
# end with .local if /etc/nsswitch.conf names them; those of the system may need a newer C library.
add_libraries() { # ARCH FOLDER
  local from name added=yes
  from=$(libraries_folder "$1")
  mkdir "$2/lib"
  cp -L "$from"/libnss_mdns*.so.2 "$2/lib/"
  while [[ -n $added ]]; do
    added=
    for name in $(needed_by "$2"/libexec/* "$2"/lib/*); do
      [[ ! -e $2/lib/$name ]] || continue
      cp -L "$from/$name" "$2/lib/" || fail "the sysroot of $1 has no $name"
      added=yes
    done
  done
}

# The package in the sysroot's database that has a file.
package_with() { # ARCH PATH
  local sysroot=$root/build/sysroot-$1 list
  list=$(grep -lxF -e "$2" -e "$sysroot${2#"$sysroot"/usr}" "$sysroot"/.dpkg/info/*.list) || fail "no package has $2"
  list=${list##*/}
  list=${list%.list}
  say "${list%:*}"
}

# For the packages of the files in lib/, and for those whose headers or static libraries are in the programs.
add_licences() { # ARCH FOLDER
  local sysroot=$root/build/sysroot-$1 file name packages=()
  for file in "$2"/lib/*; do packages+=("$(package_with "$1" "$(libraries_folder "$1")/${file##*/}")"); done
  mapfile -t packages < <({ printf '%s\n' "${packages[@]}" && packages_of build | grep -e '-dev$'; } | sort -u)
  mkdir "$2/licenses"
  for name in "${packages[@]}"; do cp -L "$sysroot/usr/share/doc/$name/copyright" "$2/licenses/$name"; done
  # shellcheck disable=SC2016  # dpkg-query expands these
  dpkg-query --admindir="$sysroot/.dpkg" -W -f '${Package} ${source:Package} ${source:Version}\n' "${packages[@]}" \
    >"$2/licenses/SOURCES"
  cp -RL /usr/share/common-licenses "$2/licenses/"
}

# The modules with which the C library converts text for data.encoding. It ignores their cache outside its own folder.
add_converters() { # ARCH FOLDER
  cp -RL "$(libraries_folder "$1")/gconv" "$2/lib/" || fail "the sysroot of $1 has no modules for iconv"
  rm -f "$2/lib/gconv/gconv-modules.cache"
}

# See core/platform/linux/launcher.cpp. The libraries in /etc/ld.so.preload are made for the system's C library, and
# 32-bit Raspberry Pi OS names one there. The loader gets a path of the same length that cannot exist.
add_launchers() { # ARCH FOLDER
  local name loader
  loader=$(readelf -l "$2/libexec/signet" | sed -n 's#.*interpreter: .*/\(.*\)\]$#\1#p')
  LC_ALL=C sed 's#/etc/ld\.so\.preload#/dev/null/.preload#g' "$2/lib/$loader" >"$2/lib/ld.so"
  chmod 755 "$2/lib/ld.so"
  ln -sf ld.so "$2/lib/$loader"
  mkdir "$2/bin" "$2/lib/loader"
  cp "$root/build/$1/core/platform/signet_launcher" "$2/bin/signet"
  for name in $package_names; do
    [[ $name == signet ]] || ln "$2/bin/signet" "$2/bin/$name"
    ln -s ../ld.so "$2/lib/loader/$name"
  done
}

# qemu-user does not follow the launcher into the loader; ./dev device-test --archive tests that.
check_archive() { # ARCH FOLDER
  local name
  for name in $package_names; do check_start "$1" "$2/lib" "$2/libexec/$name"; done
  [[ $1 != amd64 ]] || "$2/bin/signet" --version >/dev/null
  if [[ $1 == armv6 && -n $(readelf -W --dyn-syms "$2"/libexec/* | grep -E ' UND (expf?|logf?)@' || true) ]]; then
    fail "the programs for armv6 call the shared libm, which does not use hardware floats"
  fi
  [[ -e $root/build/sysroot-$1/.security-updates ]] ||
    warn "the libraries in this archive may lack security updates: apt has no index of them for $(debian_name_of "$1")"
}

make_archive() ( # ARCH VERSION
  local name=signet-$2-linux-$1 work file
  file=$root/build/packages/$1/$name.tar.gz
  umask 022
  work=$(mktemp -d "$root/build/archive.XXXXXX")
  # shellcheck disable=SC2064  # the folder of now
  trap "rm -rf '$work'" EXIT
  lay_out_archive "$1" "$work/$name"
  add_libraries "$1" "$work/$name"
  add_licences "$1" "$work/$name"
  add_converters "$1" "$work/$name"
  add_launchers "$1" "$work/$name"
  say "$2 for $1" >"$work/$name/VERSION"
  : >"$work/$name/FILES"
  find "$work/$name" ! -type d -printf '%P\n' | sort >"$work/$name/FILES"
  check_archive "$1" "$work/$name"
  tar -czf "$work/archive" -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX "$name"
  mv "$work/archive" "$file"
  say "archive of $(($(stat -c %s "$file") / 1000000)) MB, $(du -s --si "$work/$name" | cut -f 1)B unpacked: ${file#"$root"/}"
)
