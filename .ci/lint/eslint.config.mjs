import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  // Scripts under src/main/resources run in the report page, all others in Node.js.
  { files: ["**/src/main/resources/**/*.js"], languageOptions: { globals: globals.browser } },
  { ignores: ["**/src/main/resources/**"], languageOptions: { globals: globals.node } },
];
