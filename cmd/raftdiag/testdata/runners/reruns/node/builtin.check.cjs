const { before, describe, test } = require("node:test");
const play = require("./play.cjs");

const run = (name) => (t) => play(name, (line) => t.diagnostic(line));

test("passes", run(""));
test("alone (n=3) #1", run("case_top"));
test("cluster", async (t) => {
  await t.test("passes", run(""));
  await t.test("elects", run("case_subtest"));
});
test("parent", async (t) => {
  await t.test("passes", () => {});
  run("case_parent")(t);
});
describe("election", () => {
  describe("split", () => test("heals", run("case_nested")));
});
describe("set-up", () => {
  before(() => play("case_setup"));
  test("unreached", () => {});
});
