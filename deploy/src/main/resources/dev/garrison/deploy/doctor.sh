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
(choose_java && printf '@fine %s\n' "Java $garrison_version at $JAVA_HOME")

# space MB: of the jars, if they are to be installed here. Those of another installation are linked
space() {
  if [ "$1" -gt 0 ] && [ -e "$garrison_base" ]; then
    (settle_base)
    ! ls "$garrison_base"/*/SHA256SUMS >/dev/null 2>&1 || set -- 0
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
