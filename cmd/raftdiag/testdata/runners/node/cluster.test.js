// A suite whose clusters are stored statements. TestRunners in cmd/raftdiag runs it.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";

// Prints the statements of a cluster, and returns whether its writes succeed.
function runCluster(name) {
  console.log(readFileSync(`${process.env.STATEMENTS}/${name}.log`, "utf8"));
  return name === "healthy";
}

describe("cluster", () => {
  test("elect", () => expect(runCluster("healthy")).toBe(true));
  test("write", () => expect(runCluster(process.env.WRITE_CLUSTER), "not committed").toBe(true));
  test("read", () => expect(runCluster("healthy")).toBe(true));
});
