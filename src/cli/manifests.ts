import { manifestErrors } from "../worker/session/manifest-errors.ts"

/**
 * The errors for which a server would reject a manifest, one per line: `web.yaml:6:3: unknown field "spec.replicaas"`.
 */
export function manifestProblems(file: string, text: string, { allowsCustomKinds = false } = {}): readonly string[] {
  return manifestErrors(text, { allowsCustomKinds }).map(
    ({ line, column, message }) => `${file}:${line}:${column}: ${message}`,
  )
}
