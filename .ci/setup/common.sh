# Sourced by every set-up script: strict shell, the checkout's root as working folder, and the
# few words they share. All they make lies in .tools/; apt is the only thing they change outside.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root=$PWD
PATH=$root/.tools/node/bin:$PATH

say() { printf 'set-up: %s\n' "$*" >&2; }

fail() {
  printf '\nset-up stopped: %s\n' "$*" >&2
  exit 1
}

has() { command -v "$1" >/dev/null 2>&1; }

as_root() {
  if [ "$(id -u)" = 0 ]; then
    "$@"
  elif ! has sudo; then
    return 1
  elif [ -t 0 ]; then
    sudo "$@"
  else
    sudo -n "$@" # nobody is there to type a password
  fi
}

# Installs Debian packages; a non-zero result leaves it to the caller to say what is needed.
# --no-remove: what the person has installed is theirs, so a conflict is a failure, not a swap.
apt_install() {
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o Acquire::Retries=3 -o DPkg::Lock::Timeout=300)
  has apt-get || return 1
  say "installing with apt: $*"
  as_root "${apt[@]}" update </dev/null >&2 || say "apt's lists could not be refreshed; going on with those at hand"
  as_root "${apt[@]}" -y --no-install-recommends --no-remove -o Dpkg::Use-Pty=0 install "$@" </dev/null >&2
}

# usage: conda_install PROGRAM VERSION [PACKAGE]
# Installs conda-forge's build of a program into .tools/conda and prints its path. Fails if there is no micromamba.
conda_install() {
  local folder=$root/.tools/conda
  has micromamba || return 1
  micromamba create --yes --quiet --root-prefix "$folder" --prefix "$folder/$1" --override-channels --channel conda-forge "${3:-$1}=$2" \
    </dev/null >&2 || return 1
  rm -rf "$folder/pkgs" # the package lists are much larger than the program
  echo "$folder/$1/bin/$1"
}
