# Read by a host's POSIX shell from its standard input, with the variables garrison_platform, _gpu, _id,
# _jars, _base, _java, _nice and _main set by Bootstrap; a node's environment has no names that begin like
# these. What the deployer is to hear begins with @garrison; it sends nothing that it was not asked
# for, so no program here can read too much of the standard input.

# A login script may have left its line open.
say() {
  printf '\n@garrison %s\n' "$*"
}

fail() {
  say "failed $*"
  exit 1
}

# The path, in this host's home folder where it begins with ~
at_home() {
  case $1 in
    '~' | '~/'*) printf '%s\n' "$HOME${1#'~'}" ;;
    *) printf '%s\n' "$1" ;;
  esac
}

version_of() {
  "$1" -version 2>&1 </dev/null | sed -n 's/^[A-Za-z]* version "\([0-9]*\).*/\1/p' | head -n 1
}

# The folder of a JVM, given its program. What version managers put in the PATH is no JVM's folder.
home_of() {
  case $1 in
    */bin/java) printf '%s\n' "${1%/bin/java}" ;;
    *) "$1" -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p' | head -n 1 ;;
  esac
}

# The first that is new enough
find_java() {
  garrison_seen=
  for garrison_candidate in "$@"; do
    [ -f "$garrison_candidate" ] && [ -x "$garrison_candidate" ] || continue
    garrison_version=$(version_of "$garrison_candidate")
    if [ "${garrison_version:-0}" -ge 25 ]; then
      garrison_home=$(home_of "$garrison_candidate")
      if [ -x "$garrison_home/bin/java" ]; then
        JAVA_HOME=$garrison_home
        export JAVA_HOME
        return 0
      fi
      garrison_version=
    fi
    garrison_seen="$garrison_seen${garrison_seen:+, }version ${garrison_version:-unknown} at $garrison_candidate"
  done
  return 1
}

choose_java() {
  if [ -z "$garrison_java" ]; then
    find_java "${JAVA_HOME:-/nowhere}/bin/java" "$(command -v java)" /usr/lib/jvm/*/bin/java /usr/java/*/bin/java \
      /opt/*/bin/java "$HOME"/.sdkman/candidates/java/*/bin/java /Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java ||
      fail "no Java 25 or newer${garrison_seen:+, only $garrison_seen}; install a JDK, or say where it is with --java"
    return
  fi
  garrison_missing='no such program'
  case $garrison_java in
    */bin/java) ;;
    *)
      if [ ! -f "$garrison_java" ]; then
        garrison_missing='no program bin/java there'
        set -- "$garrison_java/bin/java"
      fi
      ;;
  esac
  find_java "${1:-$garrison_java}" ||
    fail "--java $garrison_java: ${garrison_seen:-$garrison_missing}; Garrison needs Java 25 or newer"
}

sum_of() {
  if command -v sha256sum >/dev/null 2>&1; then
    sha256sum "$@"
  else
    shasum -a 256 "$@"
  fi
}

# Whether a folder has all files of the distribution as they were sent, and no others: whatever jar is
# there would run
intact() (
  cd "$1" 2>/dev/null || exit 1
  LC_ALL=C
  export LC_ALL
  set -- $(sum_of SHA256SUMS 2>/dev/null)
  [ "${1:-}" = "$garrison_id" ] && sum_of -c SHA256SUMS >/dev/null 2>&1 || exit 1
  garrison_sent=$({
    sed 's/^[0-9a-f]*  //' SHA256SUMS
    echo SHA256SUMS
  } | sort)
  [ "$(find . ! -type d | sed 's/^..//' | sort)" = "$garrison_sent" ]
)

# What is executed from a folder that others can write to, or that is theirs, is theirs to choose.
# Rights that an access control list gives show as the group's.
refuse_unless_own() {
  ls -ldn "$1" | (
    read -r garrison_mode garrison_links garrison_owner garrison_rest
    case $garrison_mode in
      d????-??-*) [ "$garrison_owner" = "$(id -u)" ] && exit 0 ;;
    esac
    fail "--install-dir $1: others than you can write to it (${garrison_mode%[.+@]}, owner $garrison_owner); chmod go-w it if it is yours, or choose another"
  ) || exit 1
}

# Makes it, finds out where it really is, and looks at the folders above as well: whoever may rename
# in one of them can put another in its place
settle_base() {
  mkdir -p "$garrison_base" 2>/dev/null && garrison_place=$(CDPATH= cd -P "$garrison_base" 2>/dev/null && pwd -P) ||
    fail "--install-dir $garrison_base: cannot be written"
  garrison_base=$garrison_place
  refuse_unless_own "$garrison_base"
  while [ "$garrison_place" != / ]; do
    garrison_place=$(dirname "$garrison_place")
    case $(ls -ldn "$garrison_place") in
      d???????w[!tT]*) fail "--install-dir $garrison_base: everybody may rename what is in $garrison_place; choose another" ;;
    esac
  done
}

# Puts what was unpacked in its place, unless somebody else was faster
place() {
  # Where there is -T, nothing can be moved into a folder that is there
  mv -T "$garrison_aside" "$garrison_dir" 2>/dev/null && return
  intact "$garrison_dir" && return
  mv "$garrison_dir" "$garrison_aside.old" 2>/dev/null
  garrison_inside=$garrison_dir/${garrison_aside##*/}
  mv "$garrison_aside" "$garrison_dir" 2>/dev/null && [ ! -e "$garrison_inside" ] && return
  rm -rf "$garrison_inside"
  intact "$garrison_dir"
}

# link_jar SUM NAME: from another installation, if it has these contents and only this user can change them
link_jar() {
  grep -lFx "$1  $2" "$garrison_base"/*/SHA256SUMS | (
    garrison_link=$garrison_aside/$2
    while IFS= read -r garrison_list; do
      mkdir -p "${garrison_link%/*}" && ln "${garrison_list%/*}/$2" "$garrison_link" &&
        [ -n "$(find "$garrison_link" -type f -user "$(id -u)" ! -perm -020 ! -perm -002)" ] &&
        [ "$(sum_of <"$garrison_link")" = "$1  -" ] && exit 0
      rm -f "$garrison_link"
    done
    exit 1
  )
}

# Prints a digit for each jar: 1 if it need not be sent
link_jars() {
  printf '%s\n' "$garrison_jars" | while read -r garrison_sum garrison_jar; do
    if link_jar "$garrison_sum" "$garrison_jar" 2>/dev/null; then printf 1; else printf 0; fi
  done
}

# Whole or not at all: unpacked aside, verified, then moved
install() {
  for garrison_program in tar gzip; do
    command -v $garrison_program >/dev/null 2>&1 || fail "$garrison_program is not installed"
  done
  # What a host that lost its power, or a killed shell, left behind; nobody installs for a day
  find "$garrison_base/." ! -name . -prune -name 'new-*' -mtime +0 -exec rm -rf {} + 2>/dev/null
  garrison_aside=$(mktemp -d "$garrison_base/new-XXXXXX") || fail "--install-dir $garrison_base: cannot be written"
  trap 'rm -rf "$garrison_aside" "$garrison_aside.old"' EXIT
  trap 'exit 1' HUP INT TERM PIPE
  say "send $(link_jars)"
  IFS= read -r garrison_size || exit 1
  head -c "$garrison_size" | gzip -dc 2>/dev/null | (cd "$garrison_aside" && tar xf - 2>/dev/null) ||
    fail "the distribution did not arrive as a whole; $garrison_base has $(df -Ph "$garrison_base" 2>/dev/null | awk 'NR == 2 { print $4 }') free"
  intact "$garrison_aside" || fail "the distribution arrived damaged in $garrison_base"
  sync -f "$garrison_aside" 2>/dev/null || sync
  place || fail "--install-dir $garrison_base: cannot be written"
  rm -rf "$garrison_aside" "$garrison_aside.old"
  trap - EXIT HUP INT TERM PIPE
}

# Sets garrison_place to a folder or, if that does not exist yet, to the nearest one above it
find_existing() {
  garrison_place=$1
  until [ -e "$garrison_place" ]; do garrison_place=$(dirname -- "$garrison_place"); done
}

# Prints the free megabytes and the mount point of a folder, which need not exist yet
disk_of() {
  find_existing "$1"
  df -Pk -- "$garrison_place" 2>/dev/null | awk 'NR == 2 && $2 > 0 && $4 ~ /^[0-9]+$/ { print int($4 * 1024 / 1e6), $6 }'
}

# Prints the value that the environment gives to a system property of Java
java_property() {
  printf '%s\n' "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${GARRISON_JAVA_OPTS:-}" |
    sed -n "s/.*-D$1=\([^ ]*\).*/\1/p"
}

# Sets garrison_cache to the folder into which TensorFlow is unpacked
find_cache() {
  garrison_cache=$(java_property org.bytedeco.javacpp.cachedir)
  if [ -z "$garrison_cache" ]; then
    garrison_cache=$HOME/.javacpp/cache
    [ -w "$HOME" ] || [ -w "$garrison_cache" ] || garrison_cache=/tmp/.javacpp-$(id -un 2>/dev/null)/cache
  fi
}

# lack_of_space MB: prints what is wrong if so much does not fit into the install folder, or TensorFlow
# cannot be unpacked then
lack_of_space() {
  find_cache
  garrison_need=700
  [ "$(uname -sm)" != 'Linux aarch64' ] || garrison_need=800
  [ -z "$garrison_gpu" ] || garrison_need=1300
  [ -z "$(find "$garrison_cache/." -path "*${garrison_gpu:+x86_64-gpu}*" -name 'libtensorflow_cc*' -type f 2>/dev/null)" ] || garrison_need=0
  garrison_disk=$(disk_of "$garrison_base")
  if [ -n "$garrison_disk" ] && [ "${garrison_disk%% *}" -lt "$1" ]; then
    printf '%s\n' "$garrison_base needs $1 MB and has ${garrison_disk%% *} MB free; free space, or choose another --install-dir"
  fi
  garrison_other=$(disk_of "$garrison_cache")
  [ -n "$garrison_other" ] && [ "$garrison_need" -gt 0 ] || return 0
  garrison_use=TensorFlow
  if [ "$1" -gt 0 ] && [ "${garrison_disk#* }" = "${garrison_other#* }" ]; then
    garrison_need=$((garrison_need + $1))
    garrison_use="TensorFlow and Garrison"
  fi
  [ "${garrison_other%% *}" -ge "$garrison_need" ] ||
    printf '%s\n' "the disk of $garrison_cache needs $garrison_need MB for $garrison_use and has ${garrison_other%% *} MB free; free space, or give --env GARRISON_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=FOLDER"
}

libc() {
  getconf GNU_LIBC_VERSION 2>/dev/null || ldd --version 2>&1 | grep -o '^musl'
}

can_sum() {
  command -v sha256sum >/dev/null 2>&1 || command -v shasum >/dev/null 2>&1
}

garrison_java=$(at_home "$garrison_java")
garrison_base=$(at_home "${garrison_base:-$HOME/.cache/garrison}")

garrison() {
  umask 077
  garrison_host=$(uname -sm)
  [ "$garrison_host" = "$garrison_platform" ] ||
    fail "this host is $garrison_host, the distribution for $garrison_platform; deploy from such a machine"
  garrison_libc=$(libc)
  case $garrison_libc in
    'glibc 2.'[12][0-9] | 'glibc 2.3'[0-3] | musl)
      [ -n "${GARRISON_ANY_SYSTEM:-}" ] ||
        fail "this host has $garrison_libc, and TensorFlow needs glibc 2.34 or newer; run its node in a container"
      ;;
  esac
  command -v bash >/dev/null 2>&1 || fail "bash is not installed"
  can_sum || fail "neither sha256sum nor shasum is installed"
  choose_java
  settle_base
  garrison_dir=$garrison_base/$garrison_id
  [ ! -e "$garrison_dir" ] || refuse_unless_own "$garrison_dir"
  # Every time: half a file after a loss of power, or a jar that somebody changed, would show late
  intact "$garrison_dir" || install
  say run
  # The same for the reader of standard error, which cannot tell the order of the two streams
  echo 'garrison: the node starts' >&2
  lack_of_space 0 </dev/null | sed 's/^/warn: /' >&2
  exec $garrison_nice bash -p "$garrison_dir/bin/launch" deploy "$garrison_main" "$@"
}
