#!/usr/bin/env bash
# Makes packages of KittenFS: an archive for every system that has Java 25, and on Debian and Ubuntu a package with
# its own Java: that of JAVA_HOME.
# usage: package.sh [DIRECTORY]     (target/packages by default)
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
# shellcheck source=scripts/lib.sh
. "${self%/*}/lib.sh"

help_if_asked "$@"
umask 022
[ $# -le 1 ] || usage_error "give one directory"
target=${1:-$ROOT/target/packages}
mkdir -p "$target"
target=$(cd "$target" && pwd)
java=$(find_java)
build_if_needed "$java"
version=$("$ROOT/kittenfs" --version | sed -e 's/.* //' -e '/SNAPSHOT/!s/+.*//')
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

libraries=$ROOT/app/target/generated-sources/license/THIRD-PARTY.txt
if [ ! -f "$libraries" ] || [ -n "$(find "$ROOT"/{,*/,common/*/}pom.xml -newer "$libraries")" ]; then
  say "listing the licences of the libraries ..." >&2
  need_build_tools "$java"
  rm -f "$libraries"
  (cd "$ROOT" && mvn -q -B -P 'release,built' -Dmaven.javadoc.skip -Dmaven.source.skip -pl app -am package) \
    >"$scratch/log" 2>&1 </dev/null || fail_with_maven_log "the licences could not be listed" "$scratch/log"
fi

# Installs the files of both packages below a directory such as /usr.
install_files() { # DIRECTORY
  mkdir -p "$1/bin" "$1/lib/kittenfs" "$1/share/man/man1" "$1/share/bash-completion/completions" \
    "$1/share/doc/kittenfs"
  install -m 755 "$ROOT/scripts/installed.sh" "$1/bin/kittenfs"
  install -m 755 "$ROOT/scripts/launch.sh" "$ROOT/scripts/archive.sh" "$1/lib/kittenfs"
  install -m 644 "$(jar_of app)" "$ROOT/scripts/java.options" "$1/lib/kittenfs"
  install -m 644 "$ROOT/LICENSE" "$libraries" "$ROOT"/docs/systemd/* "$1/share/doc/kittenfs"
  "$ROOT/kittenfs" generate-completion >"$1/share/bash-completion/completions/kittenfs"
  manual | gzip -9n >"$1/share/man/man1/kittenfs.1.gz"
}

# Prints the manual page, made of the --help of each command.
manual() {
  local command
  printf '.TH KITTENFS 1 "" "KittenFS %s"\n.SH NAME\nkittenfs \\- a small store for files and values\n' "$version"
  for command in "" $("$ROOT/kittenfs" --help | sed -n '/^Commands:/,/^$/s/^  \([a-z-]*\)  .*/\1/p'); do
    printf '.SH KITTENFS %s\n.nf\n' "$(printf '%s' "$command" | tr '[:lower:]' '[:upper:]')"
    # shellcheck disable=SC2086
    "$ROOT/kittenfs" $command --help | sed -e 's/\\/\\e/g' -e "s/^\([.']\)/\\\\\&\1/" -e 's/-/\\-/g'
    printf '.fi\n'
  done
}

name=kittenfs-$version
install_files "$scratch/$name"
install -m 644 "$ROOT/scripts/installed.cmd" "$scratch/$name/bin/kittenfs.cmd"
tar -C "$scratch" --owner=0 --group=0 -czf "$target/$name.tar.gz" "$name"
say "$target/$name.tar.gz"

if ! command -v dpkg-deb >/dev/null 2>&1; then
  say "no Debian package: dpkg-deb is not installed"
  exit
fi
jlink=$(dirname "$(readlink -f "$java")")/jlink
[ -x "$jlink" ] || fail "$java comes without jlink, which makes the Java of the package; a JDK has it. $(how_to_install jdk)"
root=$scratch/root
install_files "$root/usr"
"$jlink" --strip-java-debug-attributes --no-header-files --no-man-pages --compress=zip-6 --output "$root/usr/lib/kittenfs/runtime" \
  --add-modules java.base,java.logging,java.management,java.naming,java.security.jgss,java.sql,java.xml \
  --add-modules jdk.management,jdk.unsupported
# Java needs its own class archive to make an AOT cache.
"$root/usr/lib/kittenfs/runtime/bin/java" -Xshare:dump >/dev/null
mkdir -p "$root/lib/systemd/system" "$root/DEBIAN" "$root/etc/ca-certificates/update.d"
gzip -9n <"$ROOT/CHANGELOG.md" >"$root/usr/share/doc/kittenfs/changelog.gz"
cat >"$root/etc/ca-certificates/update.d/kittenfs" <<'HOOK'
#!/bin/sh
# Makes the Java of KittenFS trust the authorities that this system trusts. update-ca-certificates runs it.
lib=/usr/lib/kittenfs
bundle=/etc/ssl/certs/ca-certificates.crt
# This file stays when the package is removed.
[ -x "$lib/runtime/bin/java" ] && [ -s "$bundle" ] || exit 0
# The service has its own user.
umask 022
exec "$lib/runtime/bin/java" -XX:-UsePerfData -cp "$lib/kittenfs.jar" io.kittenfs.app.home.SystemTrustStore \
  "$bundle" "$lib/runtime/lib/security/cacerts"
HOOK
echo /etc/ca-certificates/update.d/kittenfs >"$root/DEBIAN/conffiles"
install -m 644 "$ROOT/docs/systemd/kittenfs.service" "$root/lib/systemd/system"
cat >"$root/usr/share/doc/kittenfs/copyright" <<COPYRIGHT
KittenFS is licensed under the Apache License, Version 2.0: see /usr/share/common-licenses/Apache-2.0.

/usr/lib/kittenfs/kittenfs.jar contains the libraries in THIRD-PARTY.txt, beside this file, under the licences named
there. Their notices are in META-INF of that jar.

/usr/lib/kittenfs/runtime is part of OpenJDK, under the GNU General Public License, version 2, with the Classpath
Exception. Its licences and notices are in /usr/lib/kittenfs/runtime/legal.
COPYRIGHT
architecture=$(dpkg --print-architecture)
cat >"$root/DEBIAN/control" <<CONTROL
Package: kittenfs
Version: $(printf '%s' "$version" | sed "s/-SNAPSHOT/~snapshot$(date +%Y%m%d%H%M)/")
Architecture: $architecture
Maintainer: KittenFS
Section: database
Priority: optional
Depends: libc6, libstdc++6, zlib1g
Recommends: ca-certificates
Installed-Size: $(du -sk "$root/usr" | cut -f 1)
Description: small store for files and values
 KittenFS stores files and values of any size and serves them over S3 and HTTP, on one machine or on many, with one copy
 or three. "kittenfs serve" starts it.
CONTROL
cat >"$root/DEBIAN/postinst" <<'POSTINST'
#!/bin/sh
set -e
lib=/usr/lib/kittenfs
# An upgrade has replaced Java's trust store.
hook=/etc/ca-certificates/update.d/kittenfs
[ ! -x "$hook" ] || "$hook" || echo "Warning: KittenFS trusts only the certificate authorities that came with it." >&2
# With an AOT cache KittenFS starts faster. It also starts without one.
echo "Preparing fast starts, which may take a minute ..."
"$lib/archive.sh" "$lib/kittenfs.aot" "$lib/runtime/bin/java" "@$lib/java.options" -jar "$lib/kittenfs.jar" serve \
  >/dev/null 2>&1 || true
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  deb-systemd-invoke try-restart kittenfs.service || true
  deb-systemd-invoke try-restart kittenfs-mirror.service 2>/dev/null || true
fi
POSTINST
cat >"$root/DEBIAN/prerm" <<'PRERM'
#!/bin/sh
if [ "$1" = remove ] && [ -d /run/systemd/system ]; then
  { deb-systemd-invoke stop kittenfs-mirror.service; systemctl disable kittenfs-mirror.service; } 2>/dev/null
  deb-systemd-invoke stop kittenfs.service
  systemctl disable kittenfs.service
fi
rm -f /usr/lib/kittenfs/kittenfs*.aot
PRERM
cat >"$root/DEBIAN/postrm" <<'POSTRM'
#!/bin/sh
if [ "$1" = remove ] && [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
fi
POSTRM
chmod 755 "$root"/DEBIAN/{postinst,prerm,postrm} "$root/etc/ca-certificates/update.d/kittenfs"
package=$target/kittenfs_${version}_$architecture.deb
dpkg-deb --root-owner-group -Zxz -z1 -b "$root" "$package" >/dev/null
say "$package"
