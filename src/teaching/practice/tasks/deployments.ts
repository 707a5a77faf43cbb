// A task's short form of a Deployment and its Service.
import { dump } from "js-yaml"
import type { JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { booleanShape, integerShape, text } from "../../../core/base/shape/scalars.ts"
import type { Shaped } from "../../../core/base/shape/shape.ts"
import { mappingShape } from "../template.ts"

export const deploymentShape = record({
  name: text({ max: 60 }),
  replicas: optional(integerShape(0, 20)),
  labels: optional(mappingShape),
  image: optional(text({ max: 200 })),
  script: optional(text({ max: 2_000 })),
  env: optional(mappingShape),
  container: optional(mappingShape),
  pod: optional(mappingShape),
  service: optional(integerShape(1, 65_535)),
  broken: optional(booleanShape),
})

type ShortDeployment = Shaped<typeof deploymentShape>

/** The YAML documents of the Deployment, and of its Service if it has one. */
export function documentsOf(short: ShortDeployment): readonly string[] {
  const { name, replicas = 1, service, pod } = short
  const labels = { app: name, ...short.labels }
  const template = { metadata: { labels }, spec: { containers: [containerOf(short)], ...pod } }
  const objects: JsonObject[] = [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name, labels },
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
  ]
  if (service !== undefined) {
    const spec = { selector: labels, ports: [{ port: 80, targetPort: service }] }
    objects.push({ apiVersion: "v1", kind: "Service", metadata: { name }, spec })
  }
  return objects.map((object) => dump(object, { lineWidth: -1, noRefs: true }))
}

function containerOf({ image, script, env, container }: ShortDeployment): JsonObject {
  return {
    name: "main",
    image: image ?? (script === undefined ? "orrery.dev/server:1" : "busybox:1.37"),
    ...(script === undefined ? {} : { command: ["sh", "-c", script] }),
    ...(env ? { env: Object.entries(env).map(([name, value]) => ({ name, value })) } : {}),
    ...container,
  }
}
