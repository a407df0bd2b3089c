# Read by a host's POSIX shell after bootstrap.sh, whose checks it uses. Prints facts as lines "@NAME VALUE".
# A login script may have left its line open.
echo
echo "@clock $(date +%s)"
echo "@platform $(uname -sm)"
echo "@libc $(libc)"
echo "@files $(ulimit -Hn)"
echo "@memory $(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo 2>/dev/null)"
echo "@missing $(
  for program in bash tar gzip; do command -v $program >/dev/null || printf '%s ' $program; done
  can_sum || printf sha256sum
)"

fail() {
  printf '@problem %s\n' "$*"
  exit 1
}

# Starts Java with the options that a node would get
try_java() (
  choose_java
  set -f
  garrison_said=$("$JAVA_HOME/bin/java" ${GARRISON_JAVA_OPTS:-} -version 2>&1 </dev/null) ||
    fail "Java does not start: $(printf '%s\n' "$garrison_said" | head -n 2 | tr '\n' ' ')(check GARRISON_JAVA_OPTS and ulimit)"
  printf '@fine %s\n' "Java $garrison_version at $JAVA_HOME"
)
try_java

# try_program FOLDER: writes a program there, or in the nearest folder above it, and runs it. The status is 1 if it does
# not run, and 2 if it cannot be written.
try_program() (
  find_existing "$1"
  garrison_probe=$(mktemp "$garrison_place/garrison-XXXXXX" 2>/dev/null) || exit 2
  trap 'rm -f "$garrison_probe"' EXIT
  { echo '#!/bin/sh' >"$garrison_probe" && chmod u+x "$garrison_probe"; } 2>/dev/null || exit 2
  "$garrison_probe" 2>/dev/null </dev/null || exit 1
)

# A folder that cannot be written may hold TensorFlow already
find_cache
try_program "$garrison_cache"
case $? in
  0) printf '@fine %s\n' "programs may run in $garrison_cache" ;;
  1) printf '@problem %s\n' "TensorFlow cannot be loaded from $garrison_cache, since no program may run there (noexec); give --env GARRISON_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=FOLDER on a disk that allows programs" ;;
esac

# Like bin/launch, this falls back from the temporary folder to TensorFlow's
garrison_netty=io.grpc.netty.shaded.io.netty.native.workdir
garrison_tls=$(java_property $garrison_netty)
if [ -z "$garrison_tls" ]; then
  garrison_tls=$(java_property java.io.tmpdir)
  try_program "${garrison_tls:=/tmp}" || garrison_tls=$garrison_cache
fi
try_program "$garrison_tls" ||
  printf '@problem %s\n' "BoringSSL cannot be loaded from $garrison_tls, so TLS would be slow; give --env GARRISON_JAVA_OPTS=-D$garrison_netty=FOLDER, where programs may be written and run"

# space MB: of the jars, if they are to be installed here. Those of another installation are linked
space() {
  if [ "$1" -gt 0 ] && [ -e "$garrison_base" ]; then
    (settle_base)
    ! ls "$garrison_base"/*/SHA256SUMS >/dev/null 2>&1 || set -- 0
  elif [ "$1" -gt 0 ]; then
    try_program "$garrison_base"
    [ $? != 2 ] || printf '@problem %s\n' "--install-dir $garrison_base: cannot be written; choose another"
  fi
  lack_of_space "$1" </dev/null | sed 's/^/@problem /' | grep . || echo '@fine enough disk space'
}

# reach HOST PORT: a refusal is an answer, too
reach() {
  case $(LC_ALL=C timeout 3 bash -c ': <"/dev/tcp/$0/$1" && echo open' "$1" "$2" 2>&1 </dev/null) in
    open | *refused*) echo "@reach yes" ;;
    *) echo "@reach no" ;;
  esac
}
