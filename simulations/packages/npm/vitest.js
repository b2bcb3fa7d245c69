const { skipReasonOf } = require("./lib/errors.js");
const { hasPassed } = require("./lib/hooks.js");
const { Scope } = require("./lib/scope.js");

/** @import { Hearsay } from "./index.js" */

const fixtures = {
  /**
   * @param {{ task: { result?: { state: string, errors?: unknown[] } } }} context
   * @param {(hearsay: Hearsay) => Promise<void>} use
   */
  hearsay: async ({ task }, use) => {
    const scope = new Scope();
    await use(scope.hearsay);
    skipIfRefused(task.result);
    try {
      if (hasPassed(task)) await scope.pass();
      else if (task.result?.state === "skip") await scope.fail();
      else console.error(await scope.fail());
    } catch (error) {
      console.error(await scope.fail());
      throw error;
    } finally {
      await scope.close();
    }
  },
};

/**
 * A fixture cannot catch the error of its test, so this changes the result.
 *
 * @param {{ errors?: unknown[] } | undefined} result
 */
function skipIfRefused(result) {
  if (!result?.errors?.length || !result.errors.every(skipReasonOf)) return;
  const note = skipReasonOf(result.errors[0]);
  Object.assign(result, { state: "skip", pending: true, errors: undefined, note });
  console.warn(`Skipped: ${note}`);
}

module.exports = { fixtures };
