// The package is CommonJS, because Jest cannot load ES modules by default. Node.js finds the names for `import` in
// `module.exports = { a, b }`, so the entry points must keep that form.
const { DoubtfulPassError, HearsayError, UnmatchedFaultError } = require("./lib/errors.js");
const { connect, start } = require("./lib/server.js");

require("./lib/hooks.js");

module.exports = { DoubtfulPassError, HearsayError, UnmatchedFaultError, connect, start };
