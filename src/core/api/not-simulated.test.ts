import { describe, expect, it } from "vitest"
import { draftOf } from "./draft.ts"
import { builtinRegistry } from "./kinds/index.ts"
import { podNotSimulated } from "./kinds/core/pod/not-simulated.ts"
import { definitionAt, definitionOf, type Definition, type FieldType } from "./schema/definition.ts"
import { notSimulatedIn } from "./not-simulated.ts"

/** "path: why" for each field of an object that is not simulated. */
function marks(apiVersion: string, kind: string, fields: object): string[] {
  const found = builtinRegistry.byKind(apiVersion, kind)
  if (!found) throw new Error(`no ${kind}`)
  const draft = draftOf({ apiVersion, kind, metadata: { name: "web" }, ...fields })
  found.defaults(draft)
  return notSimulatedIn(found, draft).map(({ path, why }) => `${path}: ${why}`)
}

const template = (spec: object): object => ({
  selector: { matchLabels: { app: "web" } },
  template: { metadata: { labels: { app: "web" } }, spec: { containers: [{ name: "web", image: "nginx" }], ...spec } },
})

describe("fields that are stored but not simulated", () => {
  it("do not occur in a plain Deployment or in its defaults", () => {
    expect(marks("apps/v1", "Deployment", { spec: template({ securityContext: {} }) })).toEqual([])
    expect(
      marks("v1", "Pod", {
        spec: {
          containers: [{ name: "web", image: "nginx", volumeMounts: [{ name: "data", mountPath: "/data" }] }],
          volumes: [{ name: "data", emptyDir: {} }],
        },
      }),
    ).toEqual([])
  })

  it("are reported with their indexed path, in a Pod or a Pod template", () => {
    const spec = {
      setHostnameAsFQDN: true,
      containers: [
        { name: "a", image: "a" },
        { name: "b", image: "b", volumeDevices: [{}], resources: { limits: { cpu: "1" } } },
      ],
      volumes: [
        { name: "a", emptyDir: {} },
        { name: "b", fc: { lun: 1 } },
      ],
    }
    const marked = (at: string): string[] => [
      `${at}.setHostnameAsFQDN: the hostname is not set to the fully qualified domain name`,
      `${at}.containers[1].volumeDevices: raw block devices are not attached to containers`,
      `${at}.volumes[1].fc: volumes of this type are not mounted`,
    ]
    expect(marks("apps/v1", "Deployment", { spec: template(spec) })).toEqual(marked("spec.template.spec"))
    expect(marks("v1", "Pod", { spec })).toEqual(marked("spec"))
  })

  it("can be a single value of an otherwise simulated field", () => {
    expect(marks("v1", "Pod", { spec: { hostUsers: true, containers: [] } })).toEqual([])
    expect(marks("v1", "Pod", { spec: { hostUsers: false, containers: [] } })).toEqual([
      "spec.hostUsers: user namespaces are not created",
    ])
    expect(marks("v1", "Service", { spec: { ports: [{ port: 80, protocol: "SCTP" }] } })).toEqual([
      "spec.ports[0].protocol: SCTP traffic is not supported",
    ])
  })

  it("cover the whole object if its kind is not simulated", () => {
    expect(marks("v1", "PodTemplate", {})).toEqual([": objects of this kind are stored but have no effect"])
  })

  it("are listed only by paths that exist", () => {
    const missing = builtinRegistry.kinds.flatMap((kind) => {
      const paths = [
        ...Object.keys(kind.notSimulated),
        ...(kind.podSpec ? Object.keys(podNotSimulated).map((path) => `${kind.podSpec}.${path}`) : []),
      ]
      return paths
        .filter((path) => !exists(kind.schema, path.replace(/!?=.*/, "").split(".")))
        .map((path) => `${kind.kind} ${path}`)
    })
    expect(missing).toEqual([])
  })
})

function exists(schema: string, names: readonly string[]): boolean {
  let definition: Definition | undefined = definitionOf(schema)
  for (const name of names) {
    let type: FieldType | undefined = definition?.fields.get(name)?.type
    while (type && "of" in type) type = type.of
    if (!type) return false
    definition = type.is === "ref" ? definitionAt(type.number) : undefined
  }
  return true
}
