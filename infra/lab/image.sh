#!/bin/bash
# image.sh NAME: loads an image into the node of $CONTAINERD_ADDRESS, and builds the image first if the lab doesn't have
# it yet. images.py calls this script when a kubelet pulls an image. The lab has no registry, so its images consist of
# programs from Debian and conda-forge, and also stand in for the default images of the components.
set -eu
. "$(dirname "$0")/common.sh"
name=$1
cd / # the folder in which the lab was started may be gone

# These versions have the minor numbers of the default images: a test checks that.
REDIS_VERSION=8.8.0
VALKEY_VERSION=9.1.0
RCLONE_VERSION=1.73.3
HAPROXY_VERSION=3.0   # in Debian 13
ZOOKEEPER_VERSION=3.9 # in Debian 13

# Prints "default:CONSTANT" for a default image of today or of a baseline, and any other name as it is.
role() {
  local root=$HERE/../.. constant
  constant=$({
    tr -d '\n' < "$root/components/RedisInfra.Components/Shared/Images.cs" | grep -oP 'string \K\w+ =\s*"[^"]+' \
      | sed -E 's/ =\s*"/ /'
    cat "$root"/tests/Shared/Upgrades/*/images.txt
  } | awk -v image="$1" '$2 == image { print $1; exit }')
  if [ -n "$constant" ]; then echo "default:$constant"; else echo "$1"; fi
}

has_conda() { command -v micromamba > /dev/null; }

# Prints the function that builds the image, and its arguments.
recipe() {
  case $(role "${name#mirror.example/}") in # the prefix of a test that rewrites the names of images
    registry.k8s.io/pause:3.4) echo pause ;;
    default:Redis) if has_conda; then echo server redis $REDIS_VERSION; else echo debian_servers; fi ;;
    default:Valkey | docker.io/lab/valkey:default) echo server valkey $VALKEY_VERSION ;;
    default:Agent) echo dotnet_runtime ;;
    default:HaProxy | docker.io/lab/haproxy:default) echo haproxy $HAPROXY_VERSION ;;
    default:RedisExporter) echo exporter ;;
    default:Zookeeper) echo zookeeper $ZOOKEEPER_VERSION ;;
    default:Rclone) echo rclone $RCLONE_VERSION ;;
    docker.io/lab/redis:7.0-debian12 | docker.io/lab/twemproxy:0.5-debian12) echo debian_servers ;;
    docker.io/lab/redis:7.0-bare) echo bare_redis ;;
    docker.io/lab/servers:busybox) echo busybox_servers ;;
    docker.io/lab/redis:[0-9]*) echo redis_with_clock "${name##*:}" ;;
    *) refuse RI6005 1 "The image $name was not found: the lab has no registry, and builds only its own images." ;;
  esac
}

# The functions below fill the folder $root, and set $settings to the image's configuration.
path='"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"'

# copy PATH...: copies programs and folders of this machine, with the libraries that the programs need
copy() {
  mkdir -p "$root"/usr/{bin,sbin,lib,lib64}
  ln -sf usr/{bin,sbin,lib,lib64} "$root"
  { printf '%s\n' "$@"; ldd "$@" 2> /dev/null | grep -oP '/\S+(?= \(0x)' || true; } | sort -u \
    | tar -ch --hard-dereference -T - 2> /dev/null | tar -x --keep-directory-symlink -C "$root"
}

# The tools that people and tests expect in an image with a shell.
copy_shell() {
  local programs
  mapfile -t programs < <(dpkg -L bash dash coreutils grep sed findutils hostname procps tar gzip | grep 'bin/.')
  copy "${programs[@]}" /usr/bin/{awk,getent,flock,setsid} /lib/*/lib{gcc_s.so.1,resolv.so.2} \
    /etc/ssl/certs/ca-certificates.crt
  echo 'root:x:0:0::/:/bin/sh' > "$root/etc/passwd"
  echo 'root:x:0:' > "$root/etc/group"
  install -d -m 1777 "$root/tmp"
}

# from_conda PACKAGE PATTERN: puts programs of conda-forge into /usr/local, with the libraries that they need
from_conda() {
  local prefix=$work/conda programs
  has_conda || refuse RI6063 1 "The image $name is built with micromamba, which wasn't found. Install micromamba."
  micromamba create -y -q -p "$prefix" -c conda-forge "$1" > /dev/null
  mapfile -t programs < <(find "$prefix/bin" -name "$2")
  mkdir -p "$root"/usr/local/{bin,lib}
  cp -a "${programs[@]}" "$root/usr/local/bin"
  local library
  for library in $(ldd "${programs[@]}" 2> /dev/null | grep -oP '/\S+(?= \(0x)' | sort -u); do
    if [[ $library == "$prefix"/* ]]; then cp -L "$library" "$root/usr/local/lib"; else copy "$library"; fi
  done
}

# from_debian_13 PACKAGE,...: unpacks packages and their dependencies. Configuring them would take ten times as long.
from_debian_13() {
  "$HERE/packages.sh" mmdebstrap debian-archive-keyring
  local sources=$work/sources file
  mkdir "$sources"
  for file in /etc/apt/sources.list.d/*.sources; do
    grep -qsE '^Suites:.* ?\bbookworm( |$)' "$file" || continue
    sed 's/^Types:.*/Types: deb/; s/bookworm/trixie/g' "$file" > "$sources/${file##*/}"
  done
  cat /etc/apt/sources.list /etc/apt/sources.list.d/*.list 2> /dev/null \
    | sed -nE 's/^deb(-src)?( .*[^a-z-])bookworm((-updates|-security)? .*)/deb\2trixie\3/p' | sort -u > "$work/list"
  [ ! -s "$work/list" ] || mv "$work/list" "$sources/debian.list"
  mmdebstrap --quiet --variant=extract --mode=root --include="base-files,$1" trixie "$root" "$sources"/*
  rm -rf "$root"/usr/share/{doc,man,locale} "${root:?}"/dev/*
}

build_pause() {
  copy /usr/bin/catatonit
  settings='"Entrypoint":["/usr/bin/catatonit","-P"], "User":"65535:65535"'
}

# Like the official image, but Valkey's has no links with the names of Redis' programs.
build_server() {
  copy_shell
  from_conda "$1-server=$2" "$1-*"
  settings='"Cmd":["'$1'-server"], "WorkingDir":"/data", "Env":['$path']'
}

# Any version that conda-forge has. Tests can move the clock of its servers: see clock.c.
build_redis_with_clock() {
  build_server redis "$1"
  gcc -O2 -shared -fPIC -o "$root/clock.so" "$HERE/clock.c"
  settings='"Cmd":["redis-server"], "WorkingDir":"/data", "Env":['$path', "LD_PRELOAD=/clock.so"]'
}

# The oldest Redis that is supported, and twemproxy with the HAProxy that it needs.
build_debian_servers() {
  "$HERE/packages.sh" redis-server redis-tools nutcracker haproxy
  copy_shell
  copy /usr/bin/redis-* /usr/sbin/{nutcracker,haproxy}
  settings='"Cmd":["redis-server"], "WorkingDir":"/data", "Env":['$path']'
}

# Like a hardened image, it only has redis-server.
build_bare_redis() {
  "$HERE/packages.sh" redis-server
  copy /usr/bin/redis-server
  settings='"Env":['$path']'
}

# Like the images of Alpine, it has BusyBox beside the servers. Installing BusyBox would change how this machine boots.
build_busybox_servers() {
  "$HERE/packages.sh" redis-server nutcracker haproxy
  copy /usr/bin/redis-server /usr/sbin/{nutcracker,haproxy} /lib/*/libresolv.so.2
  (cd "$work" && apt-get -qq update && apt-get -qq download busybox && dpkg-deb -x busybox_*.deb busybox)
  cp "$work/busybox/bin/busybox" "$root/bin"
  "$root/bin/busybox" --list | grep -vx busybox | xargs -I{} ln -s busybox "$root/bin/{}"
  settings='"Env":['$path']'
}

# Like Microsoft's chiseled image: the .NET runtime of this machine and the libraries that it needs, without a shell.
build_dotnet_runtime() {
  local dotnet runtime
  dotnet=$(readlink -f "$(command -v dotnet || echo "${DOTNET_ROOT:-$HOME/.dotnet}/dotnet")")
  runtime=$(find "${dotnet%/*}/shared/Microsoft.NETCore.App" -maxdepth 1 -name '11.*' | sort -V | tail -1)
  copy "$dotnet" "${dotnet%/*}/host" "$runtime" "$runtime/libcoreclr.so" "$(ldconfig -p | grep -om1 '/.*/libssl.so.3$')"
  settings='"User":"1654", "Env":["PATH='${dotnet%/*}'"]'
}

# Like the official image, it has a shell, but no redis-cli.
build_haproxy() {
  from_debian_13 haproxy,bash,dash,coreutils,grep,sed
  settings='"Cmd":["haproxy"], "User":"99:99", "Env":['$path']'
}

# The exporter in Debian 12 can't read its password again.
build_exporter() {
  from_debian_13 prometheus-redis-exporter
  settings='"Entrypoint":["/usr/bin/prometheus-redis-exporter"], "User":"999:999", "Env":['$path']'
}

# A Java runtime and the classes of ZooKeeper. Debian's package zookeeper would add a desktop runtime for three scripts.
build_zookeeper() {
  from_debian_13 libzookeeper-java,openjdk-21-jre-headless,bash,dash,coreutils,grep,sed,hostname,tar,gzip
  ln -sr "$root"/usr/lib/jvm/java-21-openjdk-*/bin/java "$root/usr/bin/java"
  # TLS needs the jars of Netty, and zookeeper.jar doesn't name them.
  local jars=(/usr/share/java/{zookeeper,slf4j-log4j12,log4j-1.2}.jar
    /usr/share/java/netty-{codec,resolver,transport-native-unix-common}.jar)
  settings='"Cmd":["bash"], "User":"999:999", "Env":['$path', "CLASSPATH='$(IFS=: && echo "${jars[*]}")'"]'
}

# Without micromamba, it has the program that the tests have installed from rclone's release.
build_rclone() {
  copy /usr/bin/true # for the loader
  has_conda || cp "$HOME/.cache/redisinfra/tools/rclone-$1/bin/rclone" "$root/usr/bin" || true
  [ -e "$root/usr/bin/rclone" ] || from_conda "rclone=$1" rclone
  settings='"Env":['$path']'
}

# build RECIPE [ARGUMENT...]: the archive is only written when it is complete
build() {
  work=$(mktemp -d "$L/images/work.XXXXXX")
  root=$work/root
  trap 'rm -rf --one-file-system "$work"' EXIT
  chmod 755 "$work" # mmdebstrap downloads as another user
  mkdir -m 755 "$root"
  "build_$1" "${@:2}"
  tar -C "$root" -cf "$work/rootfs.tar" .
  $PYTHON "$HERE/mkimage.py" "$work/image.tar" "$work/rootfs.tar" "{$settings}" "$stored_name"
  mv "$work/image.tar" "$archive"
}

recipe=$(recipe)
stored_name=docker.io/lab/built:${recipe// /-}
archive=$L/images/${recipe// /-}.tar
umask 022
mkdir -p "$L/images"
exec 8> "$archive.lock"
flock 8 # nodes that pull at the same time build once
# shellcheck disable=SC2086 # a function and its arguments
[ -s "$archive" ] || build $recipe
exec 8>&-

ctr -n k8s.io images import "$archive" > /dev/null
# containerd finds a name with a digest without its tag.
ctr -n k8s.io images tag --force "$stored_name" "${name/:*@/@}" > /dev/null
