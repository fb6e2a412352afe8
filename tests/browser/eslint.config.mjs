// The rules for all of Lockgate's JavaScript; `make lint-js` applies them from the project's top.
import js from "@eslint/js";
import globals from "globals";

const MARKUP = ["innerHTML", "outerHTML", "srcdoc"].map((name) => `[left.property.name="${name}"]`).join(", ");
const TEXT = "What users and documents say stays text: use textContent.";

export default [
  { ignores: ["shared/web/static/govuk/"] },
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2022, globals: globals.browser },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      eqeqeq: "error",
      "no-console": "error",
      "no-eval": "error",
      "no-implied-eval": "error",
      "no-new-func": "error",
      "no-var": "error",
      "prefer-const": "error",
      "no-unused-vars": ["error", { caughtErrorsIgnorePattern: "^_$" }],
      "no-restricted-syntax": [
        "error",
        { selector: `AssignmentExpression:matches(${MARKUP})`, message: TEXT },
        { selector: "CallExpression[callee.property.name=/^(insertAdjacentHTML|createContextualFragment|write|writeln)$/]", message: TEXT },
      ],
    },
  },
];
