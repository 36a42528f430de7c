export LC_ALL=C # tools answer in English, and no byte is invalid

# within SECONDS COMMAND...: ends the command when its time is over.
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

# get URL [LINES]: the same for what the node serves there. LINES is what sed -n prints
# of it.
get() { answer "${2:-p}" "curl $1" within "$patience" fetch "$1"; }

answer() {
	lines=$1
	typed=$2
	shift 2
	printf 'root@%s:~# date -u; %s\n%s\n' "$folder" "$typed" "$(date -u +%Y-%m-%dT%H:%M:%SZ)"
	part=$work/$folder.part
	"$@" >"$part" 2>&1
	code=$?
	sed -n -E "$lines" "$part"
	[ "$code" != 143 ] || echo "no answer within $limit s" | tee -a "$part"
	[ "$code" = 0 ] || missed "$typed: $(tail -n 1 "$part" | cut -c 1-200)"
	rm -f "$part"
	echo
}

# log FILE COMMAND...: writes a log.
log() {
	file=$work/$1
	shift
	mkdir -p "${file%/*}"
	within 60 "$@" >"$file.part" 2>"$file.err"
	clean <"$file.part" >"$file"
	if [ ! -s "$file" ]; then
		rm -f "$file"
		[ "${file##*/}" = previous.log ] || missed "no log: $* $(tail -n 1 "$file.err")" # most containers ran once
	fi
	rm -f "$file.part" "$file.err"
}

missed() { echo "- $folder: $1" | clean >>"$work/missed.md"; }

only=
[ "${1:-}" != -n ] || { only=say; shift; }
here=$(hostname)
if [ $# = 0 ]; then
	set -- $(nodes)
	[ $# != 0 ] || { echo "No node of $system was found; name them: sh $0 NODE..." >&2; exit 1; }
fi
work=raftdiag-$system-$(date -u +%Y%m%dT%H%M%SZ)
cat >&2 <<END
This asks for the state of $system twice, $apart s apart, and copies the logs of the last
$minutes minutes. It only reads. Passwords, tokens and keys are left out.
  nodes   $*
  writes  $work.tar.gz
END
[ -z "$only" ] || exit 0
mkdir "$work" || exit 1
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

folder=$here
if command -v around >/dev/null; then around | clean >"$work/around.txt"; fi
for round in 1 2; do
	[ "$round" = 1 ] || sleep "$apart"
	echo "state, $round of 2" >&2
	for node; do
		(
			folder=$(printf %s "${node#*@}" | tr -c 'A-Za-z0-9._-' _)
			mkdir -p "$work/$folder"
			state | clean >>"$work/$folder/status.txt"
		) &
	done
	wait
done
echo "logs" >&2
for node; do
	(
		folder=$(printf %s "${node#*@}" | tr -c 'A-Za-z0-9._-' _)
		logs
	) &
done
wait
tar -czf "$work.tar.gz" "$work" || exit 1
[ ! -s "$work/missed.md" ] || { echo "Without an answer:"; sort -u "$work/missed.md"; } >&2
echo "Now: raftdiag analyze $work.tar.gz" >&2
