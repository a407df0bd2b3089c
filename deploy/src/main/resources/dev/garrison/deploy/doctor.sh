# Read by a host's POSIX shell. Prints facts as lines "@NAME VALUE".
echo "@clock $(date +%s)"
echo "@platform $(uname -sm)"
echo "@libc $(getconf GNU_LIBC_VERSION 2>/dev/null || ldd --version 2>&1 | grep -o '^musl')"
echo "@files $(ulimit -Hn)"
echo "@memory $(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo 2>/dev/null)"
echo "@java $(
  for java in "${JAVA_HOME:-/nowhere}/bin/java" java /usr/lib/jvm/*/bin/java; do
    "$java" -version 2>&1 </dev/null | sed -n 's/^[A-Za-z]* version "\([0-9]*\).*/\1/p'
  done | sort -n | tail -n 1
)"
echo "@missing $(for program in bash tar gzip; do command -v $program >/dev/null || printf '%s ' $program; done)"

# reach HOST PORT: a refusal is an answer, too
reach() {
  case $(LC_ALL=C timeout 3 bash -c ': <"/dev/tcp/$0/$1" && echo open' "$1" "$2" 2>&1 </dev/null) in
    open | *refused*) echo "@reach yes" ;;
    *) echo "@reach no" ;;
  esac
}
