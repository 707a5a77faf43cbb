// The suggestion widget. Monaco's `features/suggest` does not import it, and it has no type declarations.
declare module "monaco-editor/editor/contrib/suggest/browser/suggestController.js"
