// Which lists a strategic merge patch merges: by Kubernetes' own schemas, or by those of the `openapi` field.
import type { PatchField, PatchSchema } from "../../../core/api/patch/patch-schema.ts"
import { definitionOf, patchSchemaOf } from "../../../core/api/schema/definition.ts"
import { isFields, stringAt, valueAt } from "../../../machine/command-kit/mutable.ts"
import { builtIn, compiledTypes } from "../discovery.ts"
import type { ResourceId } from "./resource.ts"

/** Versions that Kubernetes has removed and Kustomize still knows. They merge like their successors. */
const successors: Readonly<Record<string, string>> = {
  "admissionregistration.k8s.io/v1beta1": "admissionregistration.k8s.io/v1",
  "batch/v1beta1": "batch/v1",
}

/** `custom` is the document of the `openapi` field, which replaces the built-in schemas. */
export function schemaOf({ group, version, kind }: ResourceId, custom: unknown): PatchSchema | undefined {
  if (custom === undefined) {
    const apiVersion = group === "" ? version : `${group}/${version}`
    const type = compiledTypes.byKind(successors[apiVersion] ?? apiVersion, kind)
    const schema = type && builtIn(type)?.schema
    return schema ? patchSchemaOf(definitionOf(schema)) : undefined
  }
  const definitions = valueAt(custom, "definitions")
  const definition = Object.values(isFields(definitions) ? definitions : {}).find((each) =>
    [valueAt(each, "x-kubernetes-group-version-kind")]
      .flat()
      .some((type) => Object.entries({ group, version, kind }).every(([key, value]) => stringAt(type, key) === value)),
  )
  return customSchema(definition, definitions)
}

function customSchema(node: unknown, definitions: unknown): PatchSchema {
  const reference = stringAt(node, "$ref").replace("#/definitions/", "")
  const resolved = reference === "" ? node : valueAt(definitions, reference)
  const field = (name: string): PatchField => {
    const property = valueAt(resolved, "properties", name) ?? valueAt(resolved, "additionalProperties")
    return {
      schema: customSchema(valueAt(property, "items") ?? property, definitions),
      strategy: stringAt(property, "x-kubernetes-patch-strategy").includes("merge") ? "merge" : "",
      mergeKey: stringAt(property, "x-kubernetes-patch-merge-key"),
      retainKeys: false,
    }
  }
  return { name: reference, field }
}
