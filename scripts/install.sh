# shellcheck shell=bash
# Installs dependencies on Debian 12 or later. Sourced by ./dev.

BUILD_PACKAGES=(libc6-dev binutils ninja-build pkg-config ca-certificates
    libraft-dev librocksdb-dev libnng-dev libevent-dev libhttp-parser-dev libjansson-dev
    libyaml-dev liblz4-dev libxxhash-dev libprotobuf-c-dev protobuf-c-compiler
    libsodium-dev libssl-dev zlib1g-dev libcsv-dev libexpat1-dev libutf8proc-dev libcmocka-dev
    libzip-dev libqrencode-dev libcurl4-openssl-dev libpq-dev libnats-dev libsimdjson-dev
    cmark-gfm help2man dpkg-dev file python3)

LINT_PACKAGES=(clang-format-22 clang-tidy-22 flake8 mypy shellcheck python3 python3-yaml git)

# Fault injection by cairn-chaos.
CHAOS_PACKAGES=(python3 iproute2 nftables iptables libfaketime strace e2fsprogs mount util-linux)

# redis-tools contains the server too, and unlike redis-server does not start it. node-typescript is an old compiler,
# for the client.
TEST_PACKAGES=(ccache clang-22 libclang-rt-22-dev llvm-22 lld curl libjemalloc2 protobuf-compiler
    node-typescript python3-jsonschema python3-lz4 python3-protobuf python3-cryptography
    python3-pip python3-setuptools python3-wheel protoc-gen-go
    chromium-headless-shell poppler-utils openssl lua5.1 redis-tools age imagemagick)

# Reads QR codes back. Debian 13 renamed it.
if grep -qs '^VERSION_ID="1[3-9]"' /etc/os-release; then
    TEST_PACKAGES+=(libzbar0t64)
else
    TEST_PACKAGES+=(libzbar0)
fi

PACKAGING_PACKAGES=(debootstrap lintian podman runc)

# CMakeLists.txt explains the minimum for libraft. The one for libevent has eight security fixes.
declare -A AT_LEAST=([libraft-dev]=0.22.1 [libevent-dev]=2.1.12-stable-8+deb12u1)

# Prints the given packages that are missing or too old. A bare chroot has no /dev/fd, so this file
# avoids process substitution.
missing_packages() {
    local -A have=()
    local name state version
    while read -r name state version; do
        if [[ $state == ?i* ]]; then have[$name]=$version; fi
    done <<<"$(dpkg-query -W -f '${Package} ${db:Status-Abbrev} ${Version}\n' "$@" 2>/dev/null)"
    for name in "$@"; do
        if [[ -z ${have[$name]-} ]]; then
            say "$name"
        elif [[ -n ${AT_LEAST[$name]-} ]] &&
            ! dpkg --compare-versions "${have[$name]}" ge "${AT_LEAST[$name]}"; then
            say "$name"
        fi
    done
}

as_root() {
    if [[ $(id -u) == 0 ]]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo -- "$@"
    else
        die "needs root or sudo to run: $*"
    fi
}

apt_get() {
    as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -o Dpkg::Use-Pty=0 -o Acquire::Retries=3 \
        -o DPkg::Lock::Timeout=300 "$@" </dev/null
}

# The newest version of a package in the machine's apt sources, regardless of their priorities.
newest_offered() {
    apt-cache madison "$1" 2>/dev/null | awk '{ print $3 }' | {
        local newest='' version
        while read -r version; do
            if [[ -z $newest ]] || dpkg --compare-versions "$version" gt "$newest"; then
                newest=$version
            fi
        done
        say "$newest"
    }
}

# Prints the first stanza of a deb822 file that carries the release itself, with another suite and
# a suffix on its URI. The key and options are kept.
derived_stanza() { # codename suite appendix file
    awk -v codename="$1" -v suite="$2" -v appendix="$3" '
        function flush_stanza() {
            if (wanted && !disabled && !done) { printf "%s", text; done = 1 }
            text = ""; wanted = 0; disabled = 0
        }
        /^[ \t]*$/ { flush_stanza(); next }
        /^#/ { next }
        tolower($1) == "types:" { text = text "Types: deb\n"; next }
        tolower($1) == "uris:" {
            text = text "URIs:"
            for (i = 2; i <= NF; i++) { sub(/\/$/, "", $i); text = text " " $i appendix }
            text = text "\n"
            next
        }
        tolower($1) == "suites:" {
            for (i = 2; i <= NF; i++) if ($i == codename) wanted = 1
            text = text "Suites: " suite "\n"
            next
        }
        tolower($1) == "components:" { text = text "Components: main\n"; next }
        tolower($1) == "enabled:" && tolower($2) == "no" { disabled = 1 }
        { text = text $0 "\n" }
        END { flush_stanza() }' "$4"
}

# The same for the one-line format: deb [options] address suite components.
derived_line() { # codename suite appendix file
    awk -v codename="$1" -v suite="$2" -v appendix="$3" '
        $1 != "deb" { next }
        {
            at = 2
            if ($2 ~ /^\[/) {
                while ($at !~ /\]$/ && at < NF) at++
                at++
            }
            if ($(at + 1) != codename || !/[ \t]main([ \t]|$)/) next
            sub(/\/$/, "", $at)
            line = $1
            for (i = 2; i <= at; i++) line = line " " $i
            print line appendix " " suite " main"
            exit
        }' "$4"
}

# Adds another suite of the release, derived from the machine's own apt source, so that no host is
# named here and a local mirror or proxy is used.
add_suite() { # backports|security appendix-to-the-address
    local codename suite file text target
    # shellcheck source=/dev/null
    codename=$(. /etc/os-release && printf '%s' "${VERSION_CODENAME-}")
    [[ -n $codename ]] || die "cannot add $1: /etc/os-release has no VERSION_CODENAME"
    suite=$codename-$1
    for file in /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list \
        /etc/apt/sources.list.d/*.sources /etc/apt/sources.list.d/*.list; do
        [[ -r $file ]] || continue
        if [[ $file == *.sources ]]; then
            text=$(derived_stanza "$codename" "$suite" "$2" "$file")
            target=/etc/apt/sources.list.d/cairn-$1.sources
        else
            text=$(derived_line "$codename" "$suite" "$2" "$file")
            target=/etc/apt/sources.list.d/cairn-$1.list
        fi
        [[ -n $text ]] || continue
        say "adding $suite, derived from $file"
        printf '%s\n' "$text" | as_root tee "$target" >/dev/null
        if ! apt_get update; then
            as_root rm -f "$target"
            die "$suite is not available from the source in $file; add it to /etc/apt yourself"
        fi
        return
    done
    die "no source of $codename in /etc/apt to derive $suite from"
}

is_offered() { # package
    dpkg --compare-versions "$(newest_offered "$1")" ge "${AT_LEAST[$1]}"
}

# Prints the apt-get arguments for the newest version of a package. Backports have a lower priority
# than the release, so the library that belongs to the headers must be named too.
with_version() { # package
    local version
    version=$(newest_offered "$1")
    say "$1=$version"
    if [[ $1 == libraft-dev ]]; then
        apt-cache show "$1=$version" | sed -n 's/^Depends:.*\(libraft[0-9]*\) (= \([^)]*\)).*/\1=\2/p'
    fi
}

install_missing() { # packages
    if ! command -v dpkg-query >/dev/null; then
        say "not a Debian system: nothing installed; CMake will report what is missing"
        return
    fi
    local missing wanted=() name pinned
    missing=$(missing_packages "$@")
    [[ -n $missing ]] || return 0
    say "installing ${missing//$'\n'/ }"
    apt_get update
    for name in $missing; do
        if [[ -z ${AT_LEAST[$name]-} ]]; then
            wanted+=("$name")
            continue
        fi
        # Other systems may already have these suites, and apt warns of a duplicate for ever.
        if ! is_offered "$name" && grep -Eqs '^ID="?debian"?$' /etc/os-release; then
            case $name in
            libraft-dev) add_suite backports '' ;;
            libevent-dev) add_suite security -security ;;
            esac
        fi
        is_offered "$name" || die "$name ${AT_LEAST[$name]} or newer is required, but no apt source offers it"
        for pinned in $(with_version "$name"); do wanted+=("$pinned"); done
    done
    apt_get install -y --no-install-recommends "${wanted[@]}"
    missing=$(missing_packages "$@")
    [[ -z $missing ]] || die "still missing or too old: ${missing//$'\n'/ }"
}

# Copies a tool's files from the cache into a folder. If they are not there, the command first makes them in the current
# folder, which is empty.
copy_cached() { # key folder command...
    local entry=$CACHE/tools/$1 made code=0
    if [[ ! -d $entry ]]; then
        mkdir -p "$CACHE/tools"
        made=$(mktemp -d "$entry.XXXXXX")
        (cd "$made" && "${@:3}") || code=$?
        # Another checkout may have been quicker.
        ((code != 0)) || mv -T "$made" "$entry" 2>/dev/null || true
        rm -rf "$made"
    fi
    ((code == 0)) && mkdir -p "$2" && cp -RP "$entry/." "$2"
}

has_program() { command -v "$1" >/dev/null || [[ -x build/tools/$1 ]]; }

download_program() { # program folder package
    say "extracting $1 from the Debian package $3"
    apt-get -q -o Acquire::Retries=3 -o APT::Sandbox::User=root download "$3" &&
        dpkg-deb --fsys-tarfile "$3"_*.deb | tar -x --strip-components=3 ".$2/$1" && rm "$3"_*.deb
}

# Extracts one program from a package whose installation would start a server.
extract_program() { # program folder package
    if has_program "$1"; then return; fi
    if [[ -z $(newest_offered "$3") ]]; then apt_get update; fi
    copy_cached "$1-$(newest_offered "$3")" build/tools download_program "$@" || die "cannot download the package $3"
}

# Node.js has its own list of certificate authorities, which lacks that of a company's proxy. apt uses the system's.
run_npm() { NODE_EXTRA_CA_CERTS=${NODE_EXTRA_CA_CERTS:-/etc/ssl/certs/ca-certificates.crt} npm "$@"; }

download_browser_tools() { # folder
    say "installing the packages of tests/browser/package-lock.json"
    cp "$1"/package{,-lock}.json . && run_npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
}

# The npm packages of tests/browser/package-lock.json: test tools, ESLint, and the sources of the
# pages' vendored files. The build needs none of them.
get_browser_tools() {
    local tools=build/browser key
    get_nodejs
    if cmp -s tests/browser/package-lock.json $tools/installed; then return; fi
    rm -rf $tools
    key=$(cat tests/browser/package{,-lock}.json | sha256sum | cut -c 1-16)
    if copy_cached "npm-$key" $tools download_browser_tools "$PWD/tests/browser"; then
        cp tests/browser/package-lock.json $tools/installed
    else
        say "npm failed: the browser tests will be skipped"
    fi
}

dev_pages() {
    [[ "$*" == update ]] || die "pages takes 'update'"
    get_nodejs
    # Keep the registry's address out of the lock file.
    (cd tests/browser && run_npm update --package-lock-only --omit-lockfile-registry-resolved \
        --ignore-scripts --no-audit --no-fund)
    get_browser_tools
    cmp -s tests/browser/package-lock.json build/browser/installed || die "nothing was fetched"
    python3 -B tests/style/vendor "$PWD" --update build/browser/node_modules
}

# promtool checks the metrics and alerts. It has its own package since Debian 13.
get_promtool() {
    local package=promtool
    if has_program promtool; then return; fi
    if [[ -z $(newest_offered prometheus) ]]; then apt_get update; fi
    if [[ -z $(newest_offered promtool) ]]; then package=prometheus; fi
    extract_program promtool /usr/bin "$package"
}

# The relay's test starts its own server, so keep the package from creating and running one.
install_postgresql() (
    folder=/etc/postgresql-common/createcluster.d
    [[ -n $(missing_packages postgresql) ]] || exit 0
    # Always undo this, so that a later installation creates its database.
    trap 'as_root rm -f "$folder/cairn-dev.conf"' EXIT
    as_root mkdir -p "$folder"
    say 'create_main_cluster = false' | as_root tee "$folder/cairn-dev.conf" >/dev/null
    install_missing postgresql
)

# Debian packages neither Helm nor the Kubernetes servers.
install_kubernetes_tools() {
    install_missing bubblewrap procps
    extract_program etcd /usr/bin etcd-server
    if [[ -x build/tools/kubernetes/bin/helm ]]; then return; fi
    from_conda_forge 'Kubernetes with Helm' "$PWD/build/tools/kubernetes" \
        'kubernetes-helm=4.2' 'kubernetes-server=1.34' 'kubernetes-client=1.34'
}

# Debian does not package .NET. Version 8 bundles the references of .NET Standard, so nothing comes from NuGet.
install_dotnet() {
    if [[ -x build/tools/dotnet/lib/dotnet/dotnet ]]; then return; fi
    from_conda_forge 'the .NET SDK' "$PWD/build/tools/dotnet" 'dotnet-sdk=8.0'
}

# The runtime of Cloudflare Workers. Its 150 MB are too much for tests/browser/package.json.
install_workerd() {
    run_npm install --prefix build/tools/workerd --ignore-scripts --no-audit --no-fund --loglevel=error \
        workerd@1.20270101.1
}

download_seaweedfs() { # version
    from_conda_forge SeaweedFS "$PWD/conda" "seaweedfs=$1" && cp conda/bin/weed . && rm -rf conda
}

# The S3 service of the photo store's tests. Debian packages none.
get_seaweedfs() {
    if [[ -x build/tools/seaweedfs/bin/weed ]] || command -v weed >/dev/null; then return; fi
    if ! command -v micromamba >/dev/null; then
        say "SeaweedFS comes from conda-forge: without micromamba, the tests of S3 will be skipped"
        return
    fi
    local version=4.18
    copy_cached seaweedfs-$version build/tools/seaweedfs/bin download_seaweedfs $version ||
        say "micromamba failed: the tests of S3 will be skipped"
}

# The upgrade tests build the previous release from the history, which a shallow clone lacks.
get_history() {
    [[ $(git rev-parse --is-shallow-repository 2>/dev/null) == true ]] || return 0
    say "fetching this shallow clone's history, for the previous release"
    git fetch --quiet --unshallow || say "git failed: the upgrade tests will be skipped"
}

install_build_tools() { # [package...]
    install_missing "${BUILD_PACKAGES[@]}" "$@"
    get_gcc
    get_cmake
}

install_lint_tools() {
    install_build_tools "${LINT_PACKAGES[@]}"
    get_browser_tools
}

install_test_tools() {
    install_build_tools "${LINT_PACKAGES[@]}" "${TEST_PACKAGES[@]}" "${CHAOS_PACKAGES[@]}"
    get_browser_tools
    get_seaweedfs
    if command -v dpkg-query >/dev/null; then
        get_promtool
        extract_program nats-server /usr/sbin nats-server
        install_postgresql
    fi
}

# For the test of configs/proxy/. Installing these packages would start servers.
get_proxies() {
    command -v dpkg-query >/dev/null || return 0
    install_missing libcrypt1 libpcre2-8-0
    extract_program nginx /usr/sbin nginx
    extract_program caddy /usr/bin caddy
}

dev_install() {
    case "${1-}" in
    '')
        install_test_tools
        install_missing "${PACKAGING_PACKAGES[@]}"
        get_proxies
        ;;
    build) install_build_tools ;;
    *) die "install takes 'build' or nothing" ;;
    esac
}
