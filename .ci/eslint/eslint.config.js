import js from "@eslint/js";
import globals from "globals";

export default [
    js.configs.recommended,
    {
        // The scripts of a page are not modules. They share one scope, but ESLint sees one file at a time.
        files: ["**/resources/**/*.js"],
        languageOptions: {sourceType: "script"},
        rules: {"no-undef": "off", "no-unused-vars": ["error", {vars: "local"}]},
    },
    {
        ignores: ["**/resources/**/*.js"],
        languageOptions: {globals: globals.node},
    },
];
