// The recommended rules, and a few more that find real faults. Undefined names are found by tsc in the source, and by running the tests.

import js from '@eslint/js';

export default [
  { ignores: ['tests/browser/out/'] },
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'no-undef': 'off',
      'array-callback-return': 'error',
      eqeqeq: 'error',
      'no-self-compare': 'error',
      'no-template-curly-in-string': 'error',
      'no-unmodified-loop-condition': 'error',
      'no-unreachable-loop': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  {
    files: ['tests/browser/**/*.test.mjs'],
    rules: {
      'no-restricted-syntax': ['error', {
        selector: 'Program:has(ImportSpecifier[imported.name="journey"]) ImportDeclaration[source.value="node:test"] ImportSpecifier[imported.name="test"]',
        message: 'A file with journeys takes `test` from support/tiers.mjs, or its tests would run in both tiers.',
      }],
    },
  },
  // The build joins these, so they share their top-level names.
  { files: ['static/scripts/{site,students,progress,engine}/*.js'], languageOptions: { sourceType: 'script' } },
  {
    // Old browsers have to understand them, so that they can say that they are too old.
    files: ['static/scripts/*.js'],
    languageOptions: { sourceType: 'script', ecmaVersion: 2020 },
    rules: { 'no-restricted-syntax': ['error', 'ChainExpression', 'LogicalExpression[operator="??"]', 'BigIntLiteral'] },
  },
];
