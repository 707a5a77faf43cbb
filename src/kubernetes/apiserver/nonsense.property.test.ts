import * as fc from "fast-check"
import { describe, expect, it } from "vitest"
import type { Kind } from "../../core/api/kind.ts"
import { collectionPath, objectPath } from "../../core/api/path.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"
import { kindOf, malformedObject, objects } from "../../dev/testing/malformed-objects.ts"

/** Sends the same malformed body as a create, an update and two patches, and returns the status codes. */
function codesOf(world: ApiWorld, kind: Kind, whole: JsonObject, body: Json): readonly number[] {
  const { name } = (whole["metadata"] ?? {}) as { readonly name?: string }
  const path = objectPath(kind, "default", name ?? "a")
  return [
    world.request("POST", collectionPath(kind, "default"), body).status,
    world.request("PUT", path, body).status,
    world.request("PATCH", path, body, "application/merge-patch+json").status,
    world.request("PATCH", path, body, "application/strategic-merge-patch+json").status,
  ]
}

describe("malformed input", () => {
  const known = [200, 201, 202, 400, 403, 404, 405, 409, 415, 422, 500]

  it("gets a normal API response for any kind with missing fields @medium", () => {
    const world = new ApiWorld()
    world.account()
    for (const object of objects) {
      const kind = kindOf(object)
      if (kind)
        for (const code of codesOf(world, kind, object, object)) expect(known, JSON.stringify(object)).toContain(code)
    }
  })

  it("gets a normal API response when any field of an example object is replaced by an arbitrary value @medium", async () => {
    const world = new ApiWorld()
    world.account()
    await fc.assert(
      fc.property(malformedObject, ({ object, spoilt }) => {
        const kind = kindOf(object)
        if (kind)
          for (const code of codesOf(world, kind, object, spoilt)) expect(known, JSON.stringify(spoilt)).toContain(code)
      }),
      { numRuns: 300 },
    )
  })
})
