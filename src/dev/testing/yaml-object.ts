import { parse } from "yaml"
import { applyMerge } from "../../core/api/patch/json-merge.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"

/** Builds an object from JSON merge patches, each a YAML flow mapping without its braces: `spec: {replicas: 2}`. */
export const yamlObject = (...patches: readonly string[]): JsonObject =>
  patches.reduce<Json>((object, patch) => applyMerge(object, parse(`{${patch}}`) as Json), {}) as JsonObject
