#!/bin/bash
# kubernetes.sh: puts the five server programs of Kubernetes into $LAB_HOME/bin. With micromamba, they are the current
# ones from conda-forge, in seconds. Without it, they are built from Debian's source (1.20), without CGO, in 7 minutes.
# Existing programs aren't replaced. If the build is interrupted, the next run continues with Go's build cache.
set -eu
. "$(dirname "$0")/common.sh"
programs=(kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubelet)
tree=$L/src/tree
mkdir -p "$L"/{bin,home,log}
[ ! -L "$L/bin/kubelet" ] || exit 0 # installed from conda-forge

install_current() {
  local try program
  for try in 1 2 3; do
    rm -rf "$L/conda"
    micromamba create -y -q -p "$L/conda" -c conda-forge kubernetes-server=1.34 kubernetes-node=1.34 \
      > "$L/log/kubernetes.log" 2>&1 && break
    [ "$try" -lt 3 ] || return 1
    sleep 5
  done
  for program in "${programs[@]}"; do ln -sf "$L/conda/bin/$program" "$L/bin/"; done
}

if command -v micromamba > /dev/null && install_current; then exit 0; fi

fetch_source() {
  ls "$L"/src/kubernetes_*.dsc > /dev/null 2>&1 && return 0
  debian_sources deb-src "$L/apt/parts"
  local apt=(nice apt-get -qq -o Dir::Etc::sourcelist=/dev/null -o "Dir::Etc::sourceparts=$L/apt/parts"
    -o "Dir::State::lists=$L/apt/lists" -o "Dir::Cache=$L/apt/cache" -o APT::Sandbox::User=root)
  rm -rf "$L/src/new" && mkdir -p "$L/src/new"
  "${apt[@]}" update
  (cd "$L/src/new" && "${apt[@]}" source --download-only kubernetes)
  mv "$L"/src/new/*.tar.* "$L/src/" && mv "$L"/src/new/*.dsc "$L/src/" # the .dsc last, it marks the source as complete
}

# If the patches have changed, all programs are built again.
built=$(cat "$HERE"/*.patch | cksum)
[ "$(cat "$L/bin/patch" 2> /dev/null)" = "$built" ] || rm -rf "$tree" "${L:?}"/bin/*
echo "$built" > "$L/bin/patch"

todo=()
for p in "${programs[@]}"; do [ -x "$L/bin/$p" ] || todo+=("$p"); done
[ "${#todo[@]}" -gt 0 ] || exit 0

cat > "$L/gitver" << 'V'
KUBE_GIT_COMMIT='debian'
KUBE_GIT_TREE_STATE='archive'
KUBE_GIT_VERSION='v1.20.2'
KUBE_GIT_MAJOR='1'
KUBE_GIT_MINOR='20'
V
"$HERE/packages.sh" golang-1.19-go make rsync dpkg-dev
fetch_source
export PATH=/usr/lib/go-1.19/bin:$PATH HOME=$L/home GOCACHE=$L/gocache GOPROXY=off GOFLAGS='' CGO_ENABLED=0
export KUBE_GIT_VERSION_FILE=$L/gitver
step() { printf 'lab:   %ds: %s\n' "$SECONDS" "$*"; }

if [ ! -e "$tree/generated" ]; then
  step "unpacking the source"
  rm -rf "$tree"
  mkdir -p "$tree"
  dpkg-source --no-check -x "$L"/src/kubernetes_*.dsc "$tree/k" > /dev/null
  for patch in "$HERE"/*.patch; do patch -s -d "$tree/k" -p1 < "$patch"; done
  step "generating code"
  nice make -C "$tree/k" generated_files > "$L/log/generate.log" 2>&1 \
    || refuse RI6004 1 "generating the code of Kubernetes failed, but the build needs it. Read $L/log/generate.log."
  touch "$tree/generated"
fi

# GOPATH mode, like in hack/lib/golang.sh, because module mode doesn't accept this tree. Linker paths contain vendor/.
version=
for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
  for p in "$package" "k8s.io/kubernetes/vendor/$package"; do
    version+=" -X $p.gitVersion=v1.20.2 -X $p.gitMajor=1 -X $p.gitMinor=20 -X $p.gitCommit=debian"
    version+=" -X $p.gitTreeState=archive -X $p.buildDate=2021-01-13T13:20:00Z"
  done
done
export GOPATH=$tree/k/_output/local/go GO111MODULE=off
cd "$GOPATH/src/k8s.io/kubernetes"
for p in "${todo[@]}"; do
  step "building $p"
  nice go build -trimpath -ldflags "-s -w $version" -o "$L/bin/$p.new" "./cmd/$p" > "$L/log/build-$p.log" 2>&1 \
    || refuse RI6004 1 "building $p failed, but the lab needs it. Read $L/log/build-$p.log."
  mv "$L/bin/$p.new" "$L/bin/$p"
done
rm -rf "$tree" "$L/gocache" # 2 GB that are no longer needed
