import js from "@eslint/js";
import globals from "globals";

export default [
    js.configs.recommended,
    {
        // The scripts of a page are no modules. They share one scope, of which ESLint sees one file at a time.
        files: ["**/resources/**/*.js"],
        languageOptions: {sourceType: "script"},
        rules: {"no-undef": "off", "no-unused-vars": ["error", {vars: "local"}]},
    },
    {
        ignores: ["**/resources/**/*.js"],
        languageOptions: {globals: globals.node},
    },
];
