"""Run raftdiag's scan, judge and merge as a Spark job. The report and the exit code are those of raftdiag analyze.

Arguments after -- go to raftdiag merge, for example: -- -o json=report.json --fail-on down
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import traceback
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

from pyspark import SparkConf, SparkContext, SparkFiles

# The exit codes of raftdiag. Python's own, 1 and 2, would be read as verdicts.
EXIT_USAGE = 64
EXIT_FAILURE = 70


@dataclass(frozen=True)
class Job:
    """The settings that each task needs. Tasks are idempotent, so Spark may retry them."""

    program: str  # the file name under which Spark distributes raftdiag
    cwd: str  # the driver's working directory, for relative paths
    work: Path  # this job's directory on the shared file system
    parts: int
    common_flags: list[str]
    judge_flags: list[str]

    def run(self, *args: str) -> None:
        """Run raftdiag on an executor, and raise its error message if it fails."""
        result = subprocess.run(
            [SparkFiles.get(self.program), *args],
            cwd=self.cwd if os.path.isdir(self.cwd) else None,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            check=False,
        )
        if result.returncode != 0:
            raise RuntimeError(f"raftdiag {args[0]} exited with {result.returncode}: {result.stderr.strip()}")

    def scan(self, log: list[str]) -> None:
        """Scan the files of one log."""
        # scan only notes a missing file in the report. On an executor it means a missing mount, so --list fails the task.
        self.run("scan", "--list", "--", *log)
        self.run("scan", "--jobs=1", f"--parts={self.parts}", f"--output={self.work / 'scan'}", *self.common_flags, "--", *log)

    def judge(self, part: int) -> str:
        """Judge one part, and return the path of its partial report."""
        partial = self.work / f"part-{part}"
        flags = ["--jobs=1", f"--part={part}", f"--output={partial}", *self.common_flags, *self.judge_flags]
        self.run("judge", str(self.work / "scan"), *flags)
        self.share_with_driver(partial)
        if part == 0:  # all scans have finished, and merge reads their files too
            self.share_with_driver(*(self.work / "scan").iterdir())
        return str(partial)

    def share_with_driver(self, *files: Path) -> None:
        """Let the readers of the shared directory read private files, if the driver runs as another user."""
        work = self.work.stat()
        for file in files:
            if file.stat().st_uid != work.st_uid:
                file.chmod(0o600 | work.st_mode & 0o044)


class ArgumentParser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(EXIT_USAGE, f"{self.prog}: {message} (hint: --help)\n")


def parse_args(argv: list[str]) -> argparse.Namespace:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("inputs", nargs="+", metavar="INPUT", help="files, directories or globs that all executors can read")
    parser.add_argument("--shared", required=True, type=Path, metavar="DIR", help="a directory that the driver and all executors can write")
    parser.add_argument("--raftdiag", default="raftdiag", metavar="FILE", help="the binary to send to the executors (default: from PATH)")
    parser.add_argument("--parts", type=int, default=16, metavar="N", help="tasks in each step, from 1 to 4096 (default: 16)")
    parser.add_argument("--format-file", action="append", default=[], metavar="FILE", help="a custom format that all executors can read")
    parser.add_argument("--complete", action="store_true", help="as for raftdiag judge")
    parser.add_argument("--patience", type=int, metavar="ROUNDS", help="as for raftdiag judge")
    end = argv.index("--") if "--" in argv else len(argv)
    args = parser.parse_intermixed_args(argv[:end])
    args.merge_flags = argv[end + 1 :]
    program = shutil.which(args.raftdiag)
    if program is None:
        parser.error(f"--raftdiag {args.raftdiag}: no such executable")
    args.raftdiag = os.path.abspath(program)
    if not args.shared.is_dir():
        parser.error(f"--shared {args.shared}: no such directory")
    if not 1 <= args.parts <= 4096:
        parser.error(f"--parts {args.parts}: must be between 1 and 4096")
    return args


def main(argv: list[str]) -> int:
    args = parse_args(argv)
    listing = subprocess.run([args.raftdiag, "scan", "--list", "--", *args.inputs], stdout=subprocess.PIPE, check=False)
    if listing.returncode != 0:
        return listing.returncode
    logs: list[list[str]] = [json.loads(line) for line in listing.stdout.splitlines()]

    with tempfile.TemporaryDirectory(prefix="raftdiag-", dir=args.shared.resolve()) as work:
        job = Job(
            program=os.path.basename(args.raftdiag),
            cwd=os.getcwd(),
            work=Path(work),
            parts=args.parts,
            common_flags=[f"--format-file={file}" for file in args.format_file],
            judge_flags=(["--complete"] if args.complete else []) + ([] if args.patience is None else [f"--patience={args.patience}"]),
        )
        # Executors may run as another user, who needs the same access as to the shared directory.
        (job.work / "scan").mkdir()
        for directory in job.work, job.work / "scan":
            shutil.copymode(args.shared, directory)

        with SparkContext(conf=SparkConf().setIfMissing("spark.app.name", "raftdiag")) as spark:
            spark.addFile(args.raftdiag)
            spark.parallelize(logs, job.parts).foreach(job.scan)
            partials = spark.parallelize(range(job.parts), job.parts).map(job.judge).collect()
        code = subprocess.run([args.raftdiag, "merge", *job.common_flags, *partials, *args.merge_flags], check=False).returncode
        return code if code >= 0 else EXIT_FAILURE  # killed by a signal


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Exception:  # noqa: BLE001 - no failure may exit with a verdict's code
        traceback.print_exc()
        sys.exit(EXIT_FAILURE)
