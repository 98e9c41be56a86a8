import js from '@eslint/js';

export default [
  { ignores: ['**/target/'] },
  js.configs.recommended,
  // tsc knows the names of the browser.
  { files: ['**/src/main/resources/**'], rules: { 'no-undef': 'off' } },
];
