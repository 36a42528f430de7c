// The files beside this one have failures whose names are hard to select. TestReruns in cmd/raftdiag runs them.
const { readFileSync, writeFileSync } = require("node:fs");

// Prints the statements of a cluster, and fails unless its case is empty.
module.exports = function play(name, print = console.log) {
  const folder = process.env.STATEMENTS;
  const statements = readFileSync(`${folder}/${name ? "stuck" : "healthy"}.log`, "utf8");
  statements.trim().split("\n").forEach((line) => print(line));
  if (name) {
    writeFileSync(`${folder}/ran/${name}`, "");
    throw new Error(name);
  }
};
