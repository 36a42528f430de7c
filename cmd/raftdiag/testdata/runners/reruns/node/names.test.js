// Runs under both Vitest and Jest.
const play = require("./play.cjs");

test("passes", () => play(""));
test("alone (n=3) > 1", () => play("case_top"));
describe("election", () => {
  describe("split", () => {
    test.each([3])("heals %i nodes", () => play("case_nested"));
  });
});
describe("set-up", () => {
  beforeAll(() => play("case_setup"));
  test("unreached", () => {});
});
