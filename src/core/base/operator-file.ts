export const isJavaScriptFile = (path: string): boolean => /\.[cm]?js$/.test(path)

/** Whether a file holds an operator, which exports `reconcile` or `watch`, and not a Node.js program. */
export const isOperatorFile = (path: string, text: string): boolean =>
  isJavaScriptFile(path) && /\bexport\b.{0,40}\b(reconcile|watch)\b/.test(text)

/** The command behind the editor's Deploy button. The path must be a shell word. */
export const deployOperatorCommand = (path: string): string => `operator manifests ${path} | kubectl apply -f -`
