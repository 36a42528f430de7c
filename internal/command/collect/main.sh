export LC_ALL=C # tools answer in English, and no byte is invalid

# within SECONDS COMMAND...: kills the command when it times out.
within() {
	limit=$1
	shift
	"$@" </dev/null &
	command=$!
	(
		trap 'kill $!; exit' TERM
		sleep "$limit" &
		wait $!
		kill "$command"
	) >/dev/null 2>&1 &
	timer=$!
	wait "$command" 2>/dev/null
	code=$?
	kill "$timer" 2>/dev/null
	return "$code"
}

# ask COMMAND...: runs it on the node and writes the output below a prompt, as a
# terminal shows it.
ask() { answer p "$*" within "$patience" run "$@"; }

# optional QUERY...: writes only a response. A failure is listed, and is no evidence: a token or a permission may be missing.
optional() { output=$("$@") && printf '%s\n\n' "$output"; }

# get URL [LINES]: the same for what the node serves there. LINES is what sed -n prints
# of it.
get() { answer "${2:-p}" "curl $1" within "$patience" fetch "$1"; }

# schemes KIND URL: the schemes of the client or peer URLs that etcd listens on at the port of URL, by its flags,
# variables or configuration file. Nothing else leaves the node. It prints nothing if it cannot read them.
schemes() {
	within "$patience" run sh -c '
		pids=$(ss -Hltnp "sport = :$2" | grep -o "pid=[0-9]*" | cut -d= -f2)
		for pid in ${pids:-$(pgrep -x etcd)}; do
			settings=$(cat /proc/$pid/cmdline /proc/$pid/environ | tr "\0=" "\n\n")
			file=$(echo "$settings" | grep -A1 -xE "[-]+config-file|ETCD_CONFIG_FILE" | sed -n 2p)
			if [ -n "$file" ]; then grep "^ *.\?listen-$1-urls" "/proc/$pid/root$file"; else echo "$settings" | grep -iA1 "listen.$1.urls"; fi
		done | grep -oE "https?://[^ ,]*:$2" | cut -d: -f1 | sort -u' - "$1" "${2##*:}" >"$work/$folder.part" 2>/dev/null
	grep -xE "https?" "$work/$folder.part"
	rm -f "$work/$folder.part"
}

# check_client: fails if the client port needs TLS and the URL has none. etcd would log each request as an error.
check_client() {
	[ "$(schemes client "$url")" = https ] || return 0
	missed "status not queried: the client port uses TLS (hint: raftdiag collect --url https://... --cacert, --cert and --key)"
	return 1
}

# get_peer PATH: like get at the port for peers, on the address at which it listens. etcd logs a request with the wrong
# scheme or certificate as a failed handshake, so without peer certificates the port must be known to use plain HTTP.
get_peer() (
	[ -n "$peer_cacert$peer_cert" ] || [ "$(schemes peer "$peers")" = http ] || exit 0
	port=${peers##*:}
	within 5 run ss -Hltn "sport = :$port" >"$work/$folder.part" 2>/dev/null
	host=$(awk '{ sub(/:[0-9]+$/, "", $4) } $4 ~ /^[0-9[]/ && $4 != "0.0.0.0" && $4 != "[::]" { print $4; exit }' "$work/$folder.part")
	cacert=$peer_cacert cert=$peer_cert key=$peer_key
	output=$(answer p "curl $peers$1" within "$patience" fetch "${peers%%:*}://${host:-127.0.0.1}:$port$1") && printf '%s\n\n' "$output"
)

# reason FILE: the last line of an error. A long one loses its middle, since the cause comes last.
reason() {
	sed -E '/^(http_code=.*|null|command terminated with exit code.*)?$/d' "$1" | tail -n 1 |
		awk '{ print (length > 300 ? substr($0, 1, 80) " ... " substr($0, length - 214) : $0) }'
}

answer() {
	lines=$1
	typed=$2
	shift 2
	printf 'root@%s:~# date -u; %s\n%s\n' "$folder" "$typed" "$(date -u +%Y-%m-%dT%H:%M:%SZ)"
	part=$work/$folder.part
	"$@" >"$part" 2>&1
	code=$?
	sed -n -E -e '/^http_code=/d' -e "$lines" "$part"
	[ "$code" != 143 ] || echo "no answer within $limit s" | tee -a "$part"
	why=$(reason "$part")
	http=$(sed -n 's/^http_code=//p' "$part")
	case $http in
	'' | 000 | 2?? | 503) ;; # a node responds with 503 when it is unhealthy
	*) code=22 why="HTTP status $http $why" ;;
	esac
	[ "$code" != 2 ] || ! grep -q '"sealed": *true' "$part" || code=0 # that is a valid response
	[ "$code" = 0 ] || missed "$typed: $why"
	rm -f "$part"
	echo
	return "$code"
}

# log FILE COMMAND...: writes a log.
log() { try_log "$@" || { shift && missed "no log: $*"; }; }

# try_log FILE COMMAND...: the same, but it returns 1 if the command succeeds and prints nothing.
try_log() {
	file=$work/$1
	shift
	mkdir -p "${file%/*}"
	within 60 "$@" >"$file.part" 2>"$file.err"
	code=$?
	clean <"$file.part" >"$file"
	why=$(reason "$file.err")
	[ "$code" != 143 ] || why="no answer within $limit s"
	rm -f "$file.part" "$file.err"
	if [ ! -s "$file" ]; then
		rm -f "$file"
		[ "${file##*/}" != previous.log ] || return 0 # most containers ran once
		[ "$code" != 0 ] || [ -n "$why" ] || return 1
		missed "no log: $*: $why"
	elif [ "$code" != 0 ]; then
		missed "the log may be cut (exit code $code): $*: $why"
	fi
}

missed() { echo "- $folder: $1" | clean >>"$work/missed.md"; }

only=
[ "${1:-}" != -n ] || { only=say; shift; }
here=$(hostname)
if [ $# = 0 ]; then
	set -- $(nodes)
	[ $# != 0 ] || { echo "No $system nodes found; pass them as arguments: sh $0 NODE..." >&2; exit 1; }
fi
work=${into:-raftdiag-$system-$(date -u +%Y%m%dT%H%M%SZ)}
cat >&2 <<END
This queries the status of $system twice, $apart s apart, and copies the logs of the last
$minutes minutes. It is read-only. Passwords, tokens and keys are omitted.
  nodes   $*
  writes  ${into:-$work.tar.gz}
END
[ -z "$only" ] || exit 0
if [ -z "$into" ] && { [ -e "$work.tar.gz" ] || [ -L "$work.tar.gz" ]; }; then
	echo "$work.tar.gz already exists; run the script again" >&2
	exit 64
fi
mkdir "$work" || exit 1
[ -n "$into" ] || trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

folder=$here
if command -v around >/dev/null; then around | clean >"$work/around.txt"; fi
for round in 1 2; do
	[ "$round" = 1 ] || sleep "$apart"
	echo "querying status, $round of 2" >&2
	for node; do
		(
			folder=$(printf %s "${node#*@}" | tr -c 'A-Za-z0-9._-' _)
			mkdir -p "$work/$folder"
			state | clean >>"$work/$folder/status.txt"
		) &
	done
	wait
done
echo "collecting logs" >&2
for node; do
	(
		folder=$(printf %s "${node#*@}" | tr -c 'A-Za-z0-9._-' _)
		logs
	) &
done
wait
[ ! -s "$work/missed.md" ] || { echo "Failed requests:"; sort -u "$work/missed.md"; } >&2
[ -z "$into" ] || exit 0
(set -C && tar -czf - "$work" >"$work.tar.gz") || exit 1
echo "Next: raftdiag analyze $work.tar.gz" >&2
