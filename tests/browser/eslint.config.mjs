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
    // Old browsers have to understand them, so that they can say that they are too old.
    files: ['static/scripts/*.js'],
    languageOptions: { sourceType: 'script', ecmaVersion: 2020 },
    rules: { 'no-restricted-syntax': ['error', 'ChainExpression', 'LogicalExpression[operator="??"]', 'BigIntLiteral'] },
  },
];
