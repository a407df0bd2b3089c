# shellcheck shell=bash
# What the checks share. They source this in the root of a clone.

# The commit of the latest release, whose manual must keep working
released=$(awk 'END { print $1 }' release/releases.txt)
# Files added since this commit are linted. A new release does not move it.
linted_since=977222c0
# TensorFlow has no build for a later Python
python_version=$(<.python-version)
# Tools and engines that are fetched or built once
cache=${XDG_CACHE_HOME:-$HOME/.cache}/garrison-ci
mkdir -p "$cache"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 2
}

for commit in "$released" "$linted_since"; do
  git cat-file -e "$commit" || fail "commit $commit is not in this clone; run git fetch --unshallow"
done

# modules TREE: prints the modules that the parent pom lists
modules() {
  sed -n 's,.*<module>\(.*\)</module>.*,\1,p' "$1/pom.xml"
}

need_build() {
  [ -f release/target/classpath.txt ] || fail "the project is not built; run mvn -B package -DskipTests"
}

# jar_of GROUP:ARTIFACT:VERSION[:jar:CLASSIFIER]: fetches it, and prints its path
jar_of() {
  local folder=$cache/${1//:/-}
  compgen -G "$folder/*.jar" && return
  mvn -B -q -N dependency:copy "-Dartifact=$1" "-DoutputDirectory=$folder" >&2 && compgen -G "$folder/*.jar"
}

# python_with NAME REQUIREMENT...: makes a virtual environment with them, and prints its Python. It installs with uv,
# which unpacks a package once for all environments. A requirement may also be an option of "uv pip install".
python_with() (
  folder=$cache/$python_version/$1 uv=$cache/uv-0.14.1/bin/uv
  shift
  export UV_CACHE_DIR=$cache/uv-cache UV_SYSTEM_CERTS=1 UV_HTTP_TIMEOUT=180 UV_PYTHON_DOWNLOADS=never
  {
    flock 9 || exit
    if [ ! -x "$uv" ]; then
      python3 -m venv "${uv%/bin/uv}" && "${uv%/uv}/pip" install -q --disable-pip-version-check uv==0.14.1 || exit
    fi
    [ -x "$folder/bin/python" ] || "$uv" venv -q --clear --no-project --python "$python_version" "$folder" || exit
  } 9>"$cache/uv.lock" >&2
  "$uv" pip install -q --python "$folder/bin/python" "$@" >&2 && echo "$folder/bin/python"
)
