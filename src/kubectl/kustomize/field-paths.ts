import { isFields, own, put, type Fields } from "../../command-kit/mutable.ts"

/**
 * Calls `visit` with the parent and key of each field at a path such as `spec/containers/image`. Lists on the way are
 * entered. With `create`, missing maps are added, except for segments that end in `[]`, which are lists.
 */
export function visitPath(
  root: unknown,
  path: string | readonly string[],
  create: boolean,
  visit: (parent: Fields, key: string) => void,
): void {
  const segments = typeof path === "string" ? path.split("/") : path
  if (Array.isArray(root)) for (const item of root) visitPath(item, segments, create, visit)
  if (!isFields(root)) return
  const [segment = "", ...rest] = segments
  const key = segment.replace(/\[\]$/, "")
  if ((own(root, key) ?? null) === null) {
    if (!create || key !== segment) return
    if (rest.length > 0) put(root, key, {})
  }
  if (rest.length === 0) visit(root, key)
  else visitPath(root[key], rest, create, visit)
}

/** Where each workload kind keeps its Pod template. */
export const podTemplatePaths: Readonly<Record<string, string>> = {
  Deployment: "spec/template",
  ReplicaSet: "spec/template",
  ReplicationController: "spec/template",
  DaemonSet: "spec/template",
  StatefulSet: "spec/template",
  Job: "spec/template",
  CronJob: "spec/jobTemplate/spec/template",
}
