// Small manifests for the tests of assumptions. Their parts are YAML flow mappings without braces.
import type { JsonObject } from "../../core/base/json.ts"
import { yamlObject } from "./yaml-object.ts"
import type { Choices } from "../../teaching/resilience/assumptions/contract.ts"
import { Preparation } from "../../teaching/resilience/assumptions/preparation.ts"

const versions: Readonly<Record<string, string>> = {
  DaemonSet: "apps/v1",
  Deployment: "apps/v1",
  StatefulSet: "apps/v1",
  Ingress: "networking.k8s.io/v1",
  Job: "batch/v1",
  Gateway: "gateway.networking.k8s.io/v1",
  HTTPRoute: "gateway.networking.k8s.io/v1",
}

export const object = (kind: string, name: string, ...parts: readonly string[]): JsonObject =>
  yamlObject(`apiVersion: ${versions[kind] ?? "v1"}, kind: ${kind}, metadata: {name: ${name}}`, ...parts)

/** Pod web, with the label app=web and container c. */
export const pod = (spec = "", container = "", image = "nginx:1.27"): JsonObject =>
  object(
    "Pod",
    "web",
    `metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: "${image}", ${container}}], ${spec}}`,
  )

/** A workload with the same name, labels and Pod spec as the Pod. */
export const workloadOf = (kind: string, { metadata = {}, spec = {} }: JsonObject, replicas = 1): JsonObject => ({
  ...object(kind, "web"),
  spec: { replicas, template: { metadata, spec } },
})

export const inNamespace = (namespace: string, each: JsonObject): JsonObject => ({
  ...each,
  metadata: { ...(each["metadata"] as JsonObject), namespace },
})

export function prepared(
  adapt: (it: Preparation) => unknown,
  objects: readonly JsonObject[],
  choices: Choices = {},
): Preparation {
  const it = new Preparation(objects, choices)
  adapt(it)
  return it
}

/** The IDs of the assumptions. That of a suspect ends with "?". */
export const idsOf = ({ assumptions }: Preparation): readonly string[] =>
  assumptions.map(({ id, isSuspect }) => (isSuspect ? `${id}?` : id))

/** The same adaptation, after the reader has withdrawn everything that it assumes. */
export const withdrawn = (adapt: (it: Preparation) => unknown, objects: readonly JsonObject[]): Preparation =>
  prepared(adapt, objects, Object.fromEntries(prepared(adapt, objects).assumptions.map(({ id }) => [id, false])))
