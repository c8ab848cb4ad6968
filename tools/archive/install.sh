#!/bin/sh
# Installs, upgrades or removes Signet from its archive. The scripts of the Debian packages create the users and the
# configuration, restart and stop the services, and delete their state.
set -eu
umask 022
unset DPKG_ROOT

home=/opt/signet
fresh=/opt/.signet.new
earlier=/opt/.signet.old
programs='signet signet-agent signet-coordinator'
here=$(cd -- "$(dirname -- "$0")" && pwd -P)

usage() {
  cat <<END
usage: sudo $0 [--remove | --purge]

Installs or upgrades Signet in $home, with links, services and manual pages in /usr/local.
  --remove   remove all that, and keep configuration, keys and runs
  --purge    also delete configuration, keys and runs
END
}

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

is_installed() { [ -e "$home/installed" ]; }
has_systemd() { command -v systemd-sysusers >/dev/null; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }

# The files that an archive puts into /usr/local. Their names have no blanks.
local_files() { # FOLDER
  for name in $programs; do echo "bin/$name"; done
  sed -n 's#^system/##p' "$1/FILES"
}

run_scripts() { # FOLDER SCRIPT ARGUMENT...
  folder=$1 script=$2
  shift 2
  for component in agent coordinator; do sh "$folder/scripts/$component.$script" "$@"; done
}

# They have the same services, configuration and state.
refuse_packages() {
  for name in $programs; do
    [ ! -e "/usr/bin/$name" ] || fail "a package has installed /usr/bin/$name. Keep using the packages, or remove them" \
      "first, which keeps keys and runs: sudo apt-get remove $programs"
  done
}

refuse_other_files() {
  if exists "$home" && ! is_installed; then
    fail "$home exists, and this script did not install it; move it elsewhere"
  fi
  own=$(if is_installed; then local_files "$home"; fi)
  for file in $(local_files "$here"); do
    if exists "/usr/local/$file" && ! echo "$own" | grep -qxF "$file"; then
      fail "/usr/local/$file exists, and this script did not install it; move it elsewhere"
    fi
  done
}

elf_class() { od -An -j4 -N1 -tu1 "$1"; } # PROGRAM

# A 64-bit kernel runs programs of both sizes, but services may only use the system calls of their systemd.
check_programs() {
  "$fresh/bin/signet-agent" --version >/dev/null && [ "$(elf_class "$fresh/bin/signet")" = "$(elf_class /bin/sh)" ] &&
    return
  fail "this archive ($(cat "$here/VERSION")) does not fit this system ($(uname -m), $(($(elf_class /bin/sh) * 32)) bits);" \
    "its README says which one does"
}

# Until the copy is complete and works, the installed version stays as it is. Only the listed files are copied, because the
# user may have keys and data in the archive's folder.
copy_archive() {
  trap 'rm -rf "$fresh"' EXIT
  rm -rf "$fresh"
  mkdir -p "$fresh"
  # shellcheck disable=SC2046  # a name in each line
  (cd "$here" && cp -P --parents $(cat FILES) "$fresh") || fail "the archive cannot be copied to /opt; nothing has changed"
  chmod -R u=rwX,go=rX "$fresh"
  : >"$fresh/installed"
  check_programs
  sync
}

# Each file is renamed into its place, so that it is never incomplete.
put_local_files() {
  for file in $(local_files "$home"); do
    target=/usr/local/$file
    mkdir -p "${target%/*}"
    rm -f "$target.new"
    case $file in
      bin/*) ln -s "$home/$file" "$target.new" ;;
      *) cp -P "$home/system/$file" "$target.new" ;;
    esac
    mv -f "$target.new" "$target"
  done
}

remove_local_files() { # FOLDER KEPT
  for file in $(local_files "$1"); do
    echo "$2" | grep -qxF "$file" || rm -f "/usr/local/$file"
  done
}

install_archive() {
  refuse_other_files
  copy_archive
  before=
  if is_installed; then
    before=$(cat "$home/VERSION")
    remove_local_files "$home" "$(local_files "$fresh")"
    mv "$home" "$earlier"
  fi
  mv "$fresh" "$home"
  if command -v restorecon >/dev/null; then restorecon -R "$home"; fi # SELinux labels files by their path
  put_local_files
  sync
  rm -rf "$earlier"
  if has_systemd; then
    mkdir -p /etc/signet
    run_scripts "$home" postinst configure "$before"
  else
    echo "This system has no systemd, so there are no services. Start the programs with its own service manager."
  fi
  echo "Installed Signet $(cat "$home/VERSION"). To remove it: sudo $home/install.sh --remove"
}

remove_archive() { # remove|purge
  if is_installed; then
    run_scripts "$home" prerm remove
    remove_local_files "$home" ""
    run_scripts "$home" postrm "$1"
    rm -rf "$home"
  elif [ "$1" = purge ]; then
    run_scripts "$here" postrm purge
  else
    fail "Signet is not installed in $home"
  fi
  if [ "$1" = purge ]; then echo "Purged Signet."; else echo "Removed Signet, and kept its configuration, keys and runs."; fi
}

case "$#:${1:-}" in
  0: | 1:--remove | 1:--purge) ;;
  1:-h | 1:--help) usage && exit ;;
  *) usage >&2 && exit 2 ;;
esac
[ "$(id -u)" = 0 ] || fail "this needs root: sudo $0${1:+ $1}. The programs in $here/bin also run without an installation"
cd /
# A power cut between the two renames of an upgrade leaves only the earlier version.
if [ -d "$earlier" ] && ! exists "$home"; then mv "$earlier" "$home"; fi
rm -rf "$earlier"
# Removing must work beside a package, but a purge would delete the package's keys.
[ "${1:-}" = --remove ] || refuse_packages
if [ $# = 0 ]; then install_archive; else remove_archive "${1#--}"; fi
