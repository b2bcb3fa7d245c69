const { skipReasonOf } = require("./lib/errors.js");
const { Scope } = require("./lib/scope.js");

/** @import { TestContext } from "node:test" */
/** @import { Hearsay } from "./index.js" */

/**
 * @param {(hearsay: Hearsay, t: TestContext) => unknown} body
 * @returns {(t: TestContext) => Promise<void>}
 */
function withHearsay(body) {
  return async (t) => {
    const scope = new Scope();
    // A test that times out never returns from its body.
    const closeOnTimeout = () => scope.fail().then(() => scope.close()).catch(() => {});
    t.signal.addEventListener("abort", closeOnTimeout);
    try {
      await body(scope.hearsay, t);
      await scope.pass((text) => t.diagnostic(text));
    } catch (error) {
      const logs = await scope.fail();
      const skipReason = skipReasonOf(error);
      if (skipReason) return t.skip(skipReason);
      if (logs) t.diagnostic(logs);
      throw error;
    } finally {
      t.signal.removeEventListener("abort", closeOnTimeout);
      // Hooks run in order, so the test's own can still close their clients gracefully.
      t.after(() => scope.close());
    }
  };
}

module.exports = { withHearsay };
