import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  // The .js files under src/main/resources run in the report page, all other scripts in Node.js.
  { files: ["**/src/main/resources/**/*.js"], languageOptions: { globals: globals.browser } },
  { ignores: ["**/src/main/resources/**/*.js"], languageOptions: { globals: globals.node } },
];
