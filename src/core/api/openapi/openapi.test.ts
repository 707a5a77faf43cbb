import { describe, expect, test } from "vitest"
import { builtinRegistry, deployment } from "../kinds/index.ts"
import { createRegistry } from "../registry.ts"
import { openApiIndex, openApiV2, openApiV3 } from "./document.ts"
import { schemaName } from "./names.ts"
import type { Schema } from "./texts.ts"

interface Document {
  readonly paths: Readonly<
    Record<
      string,
      Readonly<
        Record<string, { readonly operationId?: string; readonly parameters?: readonly { readonly name: string }[] }>
      >
    >
  >
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> }
}

const v3 = (name: string): Document => openApiV3(builtinRegistry, name) as unknown as Document
const names = (): readonly string[] => Object.keys((openApiIndex(builtinRegistry) as { paths: object }).paths)

describe("the OpenAPI documents of a server", () => {
  test("exist for each group version, at a URL that changes with their content", () => {
    expect(names()).toContain("apis/apps/v1")
    expect(names().length).toBe(new Set(builtinRegistry.kinds.map(({ apiVersion }) => apiVersion)).size)
    const other = openApiIndex(createRegistry([deployment])) as { paths: Record<string, { serverRelativeURL: string }> }
    const all = openApiIndex(builtinRegistry) as { paths: Record<string, { serverRelativeURL: string }> }
    expect(all.paths["apis/apps/v1"]?.serverRelativeURL).toMatch(/^\/openapi\/v3\/apis\/apps\/v1\?hash=[0-9A-F]{128}$/)
    expect(other.paths["apis/apps/v1"]).not.toEqual(all.paths["apis/apps/v1"])
    expect(openApiV3(builtinRegistry, "apis/nosuch/v1")).toBeUndefined()
  })

  test("contain every schema that they refer to, in v2 and v3", () => {
    for (const document of [...names().map(v3), openApiV2(builtinRegistry) as unknown as Document]) {
      const known =
        (document as Partial<Document>).components?.schemas ??
        (document as unknown as { definitions: object }).definitions
      const missing = [
        ...JSON.stringify(document).matchAll(/"#\/(?:components\/schemas|definitions)\/([^"]+)"/g),
      ].filter(([, name = ""]) => !(name in known))
      expect(missing).toEqual([])
    }
  })

  test("list every kind's group, version and paths", () => {
    for (const kind of builtinRegistry.kinds) {
      const { components, paths } = v3(kind.group === "" ? `api/${kind.version}` : `apis/${kind.group}/${kind.version}`)
      expect(components.schemas[schemaName(kind.schema)]?.["x-kubernetes-group-version-kind"], kind.kind).toEqual([
        { group: kind.group, kind: kind.kind, version: kind.version },
      ])
      expect(
        Object.keys(paths).some((path) => path.endsWith(`/${kind.plural}`)),
        kind.kind,
      ).toBe(true)
    }
  })

  test("have unique operation ids", () => {
    const ids = names().flatMap((name) =>
      Object.values(v3(name).paths).flatMap((item) =>
        Object.values(item).flatMap(({ operationId }) => operationId ?? []),
      ),
    )
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([])
    expect(ids).toContain("createAppsV1NamespacedDeployment")
    expect(ids).toContain("listCoreV1PodForAllNamespaces")
    expect(ids).toContain("deleteCoreV1CollectionNamespacedPod")
  })

  test("include patch merge strategies and the query parameters of writes", () => {
    const { paths, components } = v3("api/v1")
    const { containers, volumes } = components.schemas[schemaName("v1/PodSpec")]?.properties ?? {}
    expect(containers).toMatchObject({
      type: "array",
      "x-kubernetes-patch-merge-key": "name",
      "x-kubernetes-patch-strategy": "merge",
    })
    expect(volumes).toMatchObject({ "x-kubernetes-patch-strategy": "merge,retainKeys" })
    expect(paths["/api/v1/namespaces/{namespace}/pods"]?.["post"]?.parameters?.map(({ name }) => name)).toEqual([
      "dryRun",
      "fieldManager",
      "fieldValidation",
    ])
  })
})
