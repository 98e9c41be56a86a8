import js from "@eslint/js";

export default [
  { ignores: ["**/target/"] },
  { ...js.configs.recommended, files: ["eslint.config.js", "e2e/src/test/js/*.js"] },
];
